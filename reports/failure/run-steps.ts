import type { TraceEvent } from '../../sim/index.ts';
import { causeOf, isFromPlan, lostBy, nodeOf, sinceOf } from './trace-fields.ts';

/** One step of a node. A step that saves or pauses spans several events: its input, and the end of each wait. */
export interface NodeStep {
  readonly node: string;
  readonly input: TraceEvent;
  /** All events of the step, starting with its input. */
  readonly events: readonly TraceEvent[];
  readonly end: TraceEvent;
}

const INPUTS: ReadonlySet<string> = new Set(['start', 'deliver', 'request', 'timer']);

/** The maximum length of a path. A loop, such as that of heartbeats, leads back to the start of the run. */
const MAX_PATH = 100;

/** The steps of a run's nodes, and what triggered each. */
export class RunSteps {
  /** All steps, in the order in which they end. */
  readonly all: readonly NodeStep[];
  private readonly byEvent = new Map<number, NodeStep>();
  private readonly triggers = new Map<number, number | null>();

  constructor(events: readonly TraceEvent[]) {
    const steps: { node: string; input: TraceEvent; events: TraceEvent[]; end: TraceEvent }[] = [];
    const current = new Map<string, (typeof steps)[number]>();
    /** The number of the last event that lost a message to each node. */
    const losses = new Map<unknown, number>();
    for (const event of events) {
      const [node, cause] = [nodeOf(event), causeOf(event)];
      if (node === null) continue;
      // A timeout follows from the loss of the message that it waited for. A program's wait can be for anything.
      const lost = event.e === 'timer' && sinceOf(event) === null ? losses.get(node) : undefined;
      this.triggers.set(event.n, lost !== undefined && lost > (cause ?? -1) ? lost : cause);
      for (const { send } of lostBy(event)) losses.set(send, event.n);
      if (INPUTS.has(event.e)) {
        const started = { node, input: event, events: [], end: event };
        steps.push(started);
        current.set(node, started);
      }
      const isRest = event.e === 'durable' || (event.e === 'resume' && cause !== null);
      const step = INPUTS.has(event.e) || isRest ? current.get(node) : undefined;
      if (step === undefined) continue;
      step.events.push(event);
      step.end = event;
      this.byEvent.set(event.n, step);
    }
    this.all = steps.sort(byEnd);
  }

  /** Returns the steps that these events belong to, the latest first. */
  containing(events: readonly number[]): readonly NodeStep[] {
    return [...new Set(events.flatMap((n) => this.byEvent.get(n) ?? []))].sort(byEnd).reverse();
  }

  /**
   * Returns the step that sent this step's message or set its timer, the step that triggered that one, and so on. The
   * path ends at a request of the plan or at a start.
   */
  pathTo(step: NodeStep): readonly NodeStep[] {
    const path: NodeStep[] = [];
    for (let at = this.triggerOf(step); at !== undefined && path.length < MAX_PATH; at = this.triggerOf(at))
      path.push(at);
    return path;
  }

  /** Returns the request of the plan that led to a step, as a list of at most one. */
  requestBehind(step: NodeStep): readonly NodeStep[] {
    return this.pathTo(step).filter(({ input }) => isFromPlan(input));
  }

  private triggerOf({ input }: NodeStep): NodeStep | undefined {
    return this.byEvent.get(this.triggers.get(input.n) ?? -1);
  }
}

/** Orders steps by the events in which they end. */
export function byEnd(a: NodeStep, b: NodeStep): number {
  return a.end.n - b.end.n;
}
