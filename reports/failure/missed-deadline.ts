import { durationOfMicros, moment } from '../../sim/format/text/number-format.ts';
import type { RunSpan, Subsystem, TraceEvent, Violation } from '../../sim/index.ts';
import { nodeOf } from './trace-fields.ts';

/**
 * The phases of a run, and the part of the system that its violated property reads. They decide whether the
 * violation counts as a missed deadline.
 */
interface DeadlineContext {
  readonly span: Pick<RunSpan, 'chaos' | 'recovery'>;
  readonly subsystem: Subsystem | undefined;
}

/**
 * The entry with which reports end a run that missed a deadline, or null if a step or a final check revealed the violation.
 * The entry follows the run's `last` event, and is not part of the trace.
 */
export function missedDeadline(
  violation: Violation | null,
  last: TraceEvent | null,
  context: DeadlineContext,
): TraceEvent | null {
  if (violation === null || last === null) return null;
  if (!isRevealedByTime(violation, last) || !hasDeadline(violation, context)) return null;
  const { event, atMicros, node, since } = violation;
  const clock =
    since === undefined
      ? ''
      : `, ${durationOfMicros(atMicros - since)} after the clock started at ${moment(since)}`;
  const description = `${node === null ? 'the deadline passes' : 'misses its deadline'}${clock}`;
  return { n: event + 1, t: atMicros, e: 'deadline', ...(node !== null && { node }), description };
}

/**
 * Whether the passing of time, rather than the last event, revealed the violation. That event can have the
 * same time by coincidence, because deadlines and periodic timers both fall on round numbers.
 */
function isRevealedByTime({ atMicros, node, since }: Violation, last: TraceEvent): boolean {
  return atMicros > last.t || (since !== undefined && (node === null || nodeOf(last) !== node));
}

/**
 * Whether the violated property had a deadline: either the violation states when its clock started, or a
 * property with a known subsystem blamed a node before the end of the run. A final check is not a deadline.
 */
function hasDeadline({ node, since, atMicros }: Violation, { span, subsystem }: DeadlineContext): boolean {
  if (since !== undefined) return true;
  return node !== null && subsystem !== undefined && atMicros < span.chaos + span.recovery;
}
