import { moment } from '../../sim/index.ts';
import type { Micros, Trace } from '../../sim/index.ts';
import type { BreakTarget } from '../backend/run-request.ts';
import { CommandError } from '../host/command-error.ts';

/** The kinds of events for which a node's code is called. */
const INPUTS: ReadonlySet<string> = new Set(['start', 'deliver', 'request', 'timer']);

/** The maximum number of events that are tried, in case the last ones run only servers and packages. */
const MAX_HANDLERS = 200;

/** An event for which a node's code is called. */
export interface HandledEvent {
  readonly n: number;
  readonly t: Micros;
  readonly node: string;
}

/**
 * Returns the latest events that call a node's code, up to the step that a target stands for, oldest first. The end of
 * a save stands for the step that began it, and a missed deadline for the last step of the node that missed it.
 *
 * @throws {CommandError} of kind `usage` if the trace does not have the target
 */
export function handlersUpTo(trace: Trace, target: BreakTarget): readonly HandledEvent[] {
  if (typeof target === 'object') return handlersUpTo(trace, eventAt(trace, target.at));
  const { events, footer } = trace;
  const { violation } = footer;
  const n = target === 'violation' ? violation?.event : target;
  if (n === undefined || n > footer.events) {
    const problem = n === undefined ? 'no violation, so name an event' : `no event ${n}`;
    throw new CommandError(
      'usage',
      `--break: the trace has ${problem}; its events are 1 to ${footer.events}`,
    );
  }
  const event = events.at(n - 1);
  // Another node's timer can fire at the very time of a deadline.
  const isOverdue =
    target === 'violation' && (violation?.since !== undefined || violation?.atMicros !== event?.t);
  const node = isOverdue ? violation?.node : event?.e === 'durable' ? event['node'] : null;
  const handlers: HandledEvent[] = [];
  for (let at = n - 1; at >= 0 && handlers.length < MAX_HANDLERS; at -= 1) {
    const each = events.at(at);
    if (each === undefined || !INPUTS.has(each.e)) continue;
    // A start loads all of a program's packages, which is slow to search, so it counts only if it is the target.
    if (handlers.length > 0 && each.e === 'start') continue;
    if (handlers.length > 0 || node === null || each['node'] === node)
      handlers.push({ n: each.n, t: each.t, node: String(each['node']) });
  }
  return handlers.reverse();
}

/** Returns the first event at a time. Timers of several nodes can coincide, so the violation's node is preferred. */
function eventAt({ events, footer }: Trace, at: Micros): number {
  let first: number | undefined;
  for (let index = 0; index < footer.events; index += 1) {
    const event = events.at(index);
    if (event === undefined || event.t > at) break;
    if (event.t < at) continue;
    if (event['node'] === footer.violation?.node) return event.n;
    first ??= event.n;
  }
  if (first === undefined)
    throw new CommandError('usage', `--break: the trace has no event at ${moment(at)}`);
  return first;
}
