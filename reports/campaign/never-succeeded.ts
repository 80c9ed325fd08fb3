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
 * Returns sentences about the requests that were attempted repeatedly and never succeeded, although others
 * did. This can be intended, as with a request for a missing resource, so it does not affect the verdict.
 * `nothingTested` covers the case in which nothing succeeded.
 */
export function describeNeverSucceeded({ attempts }: Evidence): readonly string[] {
  const alwaysFailed = attempts
    .filter(({ succeeded }) => succeeded > 0)
    .flatMap(({ alike = [] }) => alike)
    .filter(({ tried, succeeded }) => succeeded === 0 && tried >= MIN_ATTEMPTS)
    .sort((a, b) => b.tried - a.tried);
  const more = alwaysFailed.length - MAX_NAMED;
  return [
    ...alwaysFailed.slice(0, MAX_NAMED).map(formatAttempts),
    ...(more > 0 ? [`nor did ${formatCount(more, 'other request')}`] : []),
  ];
}

function formatAttempts({ what, failures }: AlikeAttempts): string {
  const reasons = failures.slice(0, MAX_REASONS).map(({ reason, first, times }, i) => {
    const detail = i > 0 || EMPTY_BODIES.has(first) || first === reason ? '' : ` (${first})`;
    return `${count(times)} × ${reason}${detail}`;
  });
  return `${what} never succeeded: ${reasons.join(', ')}`;
}
