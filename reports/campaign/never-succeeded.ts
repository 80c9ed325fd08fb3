import type { AlikeAttempts } from '../../sim/index.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Evidence } from './evidence.ts';

/** Fewer attempts than these fail by bad luck, as in a partition. */
const FEW = 3;

/** Most that are named, and reasons of each. */
const NAMED = 3;
const REASONS = 2;

/** Answers that tell no more than their status. */
const SAYS_NOTHING: ReadonlySet<string> = new Set(['', '""', '{}', '[]', 'null']);

/**
 * What was asked for again and again and never succeeded while other things did, in sentences. It can be meant so, as where a thing
 * that does not exist is asked for: so this is no verdict. Where nothing has succeeded, `nothingTested` says so.
 */
export function neverSucceeded({ attempts }: Evidence): readonly string[] {
  const inVain = attempts
    .filter(({ succeeded }) => succeeded > 0)
    .flatMap(({ alike = [] }) => alike)
    .filter(({ tried, succeeded }) => succeeded === 0 && tried >= FEW)
    .sort((a, b) => b.tried - a.tried);
  const more = inVain.length - NAMED;
  return [
    ...inVain.slice(0, NAMED).map(inWords),
    ...(more > 0 ? [`nor did ${formatCount(more, 'other request')}`] : []),
  ];
}

function inWords({ what, failures }: AlikeAttempts): string {
  const reasons = failures.slice(0, REASONS).map(({ reason, first, times }, i) => {
    const told = i > 0 || SAYS_NOTHING.has(first) || first === reason ? '' : ` (${first})`;
    return `${count(times)} × ${reason}${told}`;
  });
  return `${what} never succeeded: ${reasons.join(', ')}`;
}
