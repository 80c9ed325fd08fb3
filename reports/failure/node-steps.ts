import type { Subsystem, TraceEvent } from '../../sim/index.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, nodeOf } from './trace-fields.ts';

/** One step of a node. A step that saves spans several events: its input, and the end of each save. */
export interface NodeStep {
  readonly node: string;
  readonly input: TraceEvent;
  /** All events of the step, starting with its input. */
  readonly events: readonly TraceEvent[];
  readonly end: TraceEvent;
}

const INPUTS: ReadonlySet<string> = new Set(['start', 'deliver', 'request', 'timer']);

/** Groups events into the steps of nodes, in the order in which the steps end. */
export function nodeSteps(events: readonly TraceEvent[]): readonly NodeStep[] {
  const steps: { node: string; input: TraceEvent; events: TraceEvent[]; end: TraceEvent }[] = [];
  const current = new Map<string, (typeof steps)[number]>();
  for (const event of events) {
    const node = nodeOf(event);
    if (node === null) continue;
    if (INPUTS.has(event.e)) {
      const step = { node, input: event, events: [event], end: event };
      steps.push(step);
      current.set(node, step);
    }
    const saving = event.e === 'durable' ? current.get(node) : undefined;
    if (saving === undefined) continue;
    saving.events.push(event);
    saving.end = event;
  }
  return steps.sort((a, b) => a.end.n - b.end.n);
}

/** Whether a step's message, request or timer belongs to a subsystem, or one of its notes does. */
export function isStepOf(subsystem: Subsystem, { input, events }: NodeStep): boolean {
  const isOwnNote = (effect: Effect): boolean => 'note' in effect && subsystem.includes(effect['note']);
  if (events.some((event) => effectsOf(event).some(isOwnNote))) return true;
  if (input.e === 'timer') return subsystem.timers.includes(String(input['timer']));
  return input.e === 'start' ? input.t > 0 : subsystem.includes(input['message'] ?? input['body']);
}

/**
 * Returns a causal chain without the steps that do not belong to the subsystem which the violated property
 * reads. Faults stay, and so do the events whose numbers are in `kept`.
 */
export function withinSubsystem(
  chain: readonly TraceEvent[],
  subsystem: Subsystem,
  kept: readonly number[],
): readonly TraceEvent[] {
  const foreign = nodeSteps(chain).filter(
    (step) => !isStepOf(subsystem, step) && !step.events.some(({ n }) => kept.includes(n)),
  );
  const omitted = new Set(foreign.flatMap((step) => step.events));
  return chain.filter((event) => !omitted.has(event));
}
