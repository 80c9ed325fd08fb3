import { SECOND, createWorld } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, RunSpec, TraceEvent, Violation } from '../../../sim/index.ts';
import { actionsOf, loggingOutbox } from '../logged-effect.ts';
import type { LoggedEffect } from '../logged-effect.ts';
import type { YieldNow } from '../../host/slices.ts';
import { runUntil, withObservedSteps } from '../taken-steps.ts';
import type { TakenStep } from '../taken-steps.ts';
import { RETENTION, thinSteps } from './thin-steps.ts';
import { isRecord } from '../../../sim/primitives/values/is-record.ts';

/** A step of a run, with what it has done. */
export interface LoggedStep extends TakenStep {
  /** The number of its event. */
  readonly n: number;
  readonly at: Micros;
  /** The kind of its input, such as `vote` or `election timer`. */
  readonly cause: string;
  /** The event number of the step that has sent its input or set its timer. Null if no step has. */
  readonly trigger: number | null;
  readonly effects: readonly LoggedEffect[];
  readonly after: unknown;
  /** Equal for steps with the same kinds of input and effects that change the same parts of the state. They mostly run the same code. */
  readonly signature: string;
  /** The number of steps that it stands for: itself, and the earlier ones like it that the log has dropped. */
  readonly count: number;
}

/** The steps of a run up to its violation. */
export interface StepLog {
  /** In their order. Of old steps, it has only the last few with each node and signature. */
  readonly steps: readonly LoggedStep[];
  /** The step that has received the request with which the wait began, if there is one. */
  readonly request: LoggedStep | null;
  /** The step that has started the violation's clock, if a step has. */
  readonly began: LoggedStep | null;
  /** The event number of the first step after the request that the log has dropped, or Infinity. */
  readonly firstDropped: number;
  /** The nodes that do not run at the violation. */
  readonly down: readonly string[];
}

/** The depth down to which a signature names the changed parts of a state. */
const CHANGE_DEPTH = 3;

/**
 * Reruns a run of pure processes up to its violation, and logs its steps. Returns null if the rerun ends earlier.
 *
 * @param since the true time at which the wait began, if it has no request
 */
export async function logSteps(
  spec: RunSpec<ProcessTypes>,
  { event: last, request: id, evidence = [], sinceEvent }: Violation,
  since: Micros,
  yieldNow: YieldNow,
  retention = RETENTION,
): Promise<StepLog | null> {
  let steps: LoggedStep[] = [];
  let limit = 2 * retention.latest;
  let firstDropped = Infinity;
  let request: LoggedStep | null = null;
  let began: LoggedStep | null = null;
  const system = withObservedSteps(spec.system, (taken, cause, out, perform) => {
    const { view } = world;
    const effects: LoggedEffect[] = [];
    const after = perform(
      loggingOutbox(
        taken.timers,
        (effect) => effects.push(effect),
        out,
        (node) => view.name(node),
      ),
    );
    const input = taken.input as { readonly kind: string; readonly id: number } | null;
    const step = {
      ...taken,
      n: view.events,
      at: view.now,
      cause,
      trigger: null,
      effects,
      after,
      count: 1,
      signature: `${cause}: ${actionsOf(effects).join()}; ${input === null ? '' : changedParts(taken.state, after)}`,
    };
    // A property that cites the arrival of a request has been waiting for it.
    if (input?.kind === 'request' && (id === undefined ? evidence.includes(step.n) : input.id === id))
      request ??= step;
    if (steps.push(step) === limit) {
      const thinned = thinSteps(steps, request, (each) => isRecent({ since, request }, each), retention);
      steps = thinned.steps;
      firstDropped = Math.min(firstDropped, thinned.firstDropped);
      limit = steps.length + retention.latest;
    }
    return after;
  });
  // Properties can prolong a recovery, and send requests in it. Any other run is the same without them, and much faster.
  const checks = spec.span.maxRecovery === undefined ? { families: [], properties: [] } : {};
  /** By the event that has ended a save or a pause: the event of the step that it continues. */
  const continued = new Map<number, number>();
  const event = ({ n, e, cause }: TraceEvent): boolean => {
    const trigger = typeof cause === 'number' ? (continued.get(cause) ?? cause) : null;
    if (trigger !== null && (e === 'durable' || e === 'resume')) continued.set(n, trigger);
    else if (steps.at(-1)?.n === n) Object.assign(steps.at(-1) ?? {}, { trigger });
    if (n === sinceEvent) began = steps.findLast((step) => step.n === (continued.get(n) ?? n)) ?? null;
    return true;
  };
  const world = createWorld({ ...spec, ...checks, system, trace: { event } });
  await runUntil(world, last, yieldNow);
  const { view } = world;
  const down = spec.system.nodes.flatMap((_, node) => (view.isUp(node) ? [] : view.name(node)));
  return view.events < last ? null : { steps, request, began, firstDropped, down };
}

/** The time before a wait that counts as a part of it. The step that makes something due often precedes the property's clock. */
const LEAD = 2 * SECOND;

/** Whether a step belongs to the wait. A wait with a request has no earlier step. */
export function isRecent(
  { since, request }: Pick<StepLog, 'request'> & { readonly since: Micros },
  { at, n }: LoggedStep,
): boolean {
  return request === null ? at >= since - LEAD : n >= request.n;
}

/** Names the fields in which two states differ. States share their unchanged parts, so this visits little. */
function changedParts(before: unknown, after: unknown, depth = CHANGE_DEPTH): string {
  if (before === after) return '';
  if (depth === 0 || !isRecord(before) || !isRecord(after)) return '*';
  let parts = '';
  for (const key of Object.keys(after))
    if (before[key] !== after[key]) parts += `${key}(${changedParts(before[key], after[key], depth - 1)})`;
  // The keys of a map are data, such as the ids of jobs.
  return parts.replace(/\d+/g, '');
}
