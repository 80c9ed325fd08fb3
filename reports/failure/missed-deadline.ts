import { durationOfMicros, moment } from '../../sim/format/text/number-format.ts';
import type { PropertyInfo, TraceEvent, Violation } from '../../sim/index.ts';
import { nodeOf } from './trace-fields.ts';

/**
 * The entry with which reports end a run whose violation the passing of time has revealed, or null if a step has. The
 * entry follows the run's `last` event, and is not part of the trace.
 */
export function missedDeadline(
  violation: Violation | null,
  last: TraceEvent | null,
  properties: readonly Pick<PropertyInfo, 'id' | 'kind'>[] = [],
): TraceEvent | null {
  if (violation === null || last === null || !isRevealedByTime(violation, last)) return null;
  const { event, atMicros, node, since } = violation;
  const entry = { n: event + 1, t: atMicros, e: 'deadline' };
  if (since === undefined) {
    // A rule about a step can be checked some time after that step, and nothing has been waited for.
    const isRule = properties.some(({ id, kind }) => id === violation.property && kind === 'always');
    const description = isRule
      ? 'the property is checked, and does not hold'
      : 'the wait ends, and the property does not hold';
    return { ...entry, description };
  }
  const clock = `${durationOfMicros(atMicros - since)} after the clock started at ${moment(since)}`;
  if (node === null) return { ...entry, description: `the deadline passes, ${clock}` };
  return { ...entry, node, description: `misses its deadline, ${clock}` };
}

/**
 * Whether the passing of time, rather than the last event, revealed the violation. That event can have the
 * same time by coincidence, because deadlines and periodic timers both fall on round numbers.
 */
function isRevealedByTime({ atMicros, node, since }: Violation, last: TraceEvent): boolean {
  return atMicros > last.t || (since !== undefined && (node === null || nodeOf(last) !== node));
}
