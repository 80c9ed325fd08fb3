import type { AlikeAttempts } from '../../sim/index.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Evidence } from './evidence.ts';

/**
 * The minimum number of failed attempts before a request is reported as never succeeding. With fewer, all of
 * them can fail by chance, for example during a partition.
 */
const MIN_ATTEMPTS = 3;

/** The maximum number of requests that are named, and of failure reasons for each. */
const MAX_NAMED = 3;
const MAX_REASONS = 2;

/** Response bodies that add no information to the status code. */
const EMPTY_BODIES: ReadonlySet<string> = new Set(['', '""', '{}', '[]', 'null']);

/**
 * Returns the requests that were attempted repeatedly and never succeeded, although others did. The code behind them is
 * untested, so they leave the verdict incomplete. `nothingTested` covers the case in which nothing succeeded.
 */
export function neverSucceeded({ attempts }: Pick<Evidence, 'attempts'>): readonly AlikeAttempts[] {
  return attempts
    .filter(({ succeeded }) => succeeded > 0)
    .flatMap(({ alike = [] }) => alike)
    .filter(({ tried, succeeded }) => succeeded === 0 && tried >= MIN_ATTEMPTS)
    .sort((a, b) => b.tried - a.tried);
}

/** Returns sentences about the most frequent of those requests, with their errors. */
export function describeNeverSucceeded(evidence: Evidence): readonly string[] {
  const alwaysFailed = neverSucceeded(evidence);
  const more = alwaysFailed.length - MAX_NAMED;
  return [
    ...alwaysFailed.slice(0, MAX_NAMED).map(formatAttempts),
    ...(more > 0 ? [`nor did ${formatCount(more, 'other request')}`] : []),
  ];
}

function formatAttempts({ what, failures }: AlikeAttempts): string {
  const reasons = failures.slice(0, MAX_REASONS).map(({ reason, first, times }, i) => {
    const detail =
      i > 0 || EMPTY_BODIES.has(first) || first === reason ? '' : ` (${times > 1 ? 'first: ' : ''}${first})`;
    return `${count(times)} × ${reason}${detail}`;
  });
  return `${what} never succeeded: ${reasons.join(', ')}`;
}
