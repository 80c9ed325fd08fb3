import type { Micros, Trace } from '../../sim/index.ts';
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
export function handlersUpTo(
  { events, footer }: Trace,
  target: number | 'violation',
): readonly HandledEvent[] {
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
  const isOverdue = target === 'violation' && violation?.atMicros !== event?.t;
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
