import { UNENDED_OUTAGE } from '../../sim/index.ts';
import type { Finding } from '../../sim/index.ts';
import { inlineText } from '../text/inline-text.ts';
import { formatEntries, formatObserved, formatUndecided, withoutClaimed } from '../verdict/verdict-texts.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { wrapHanging } from './columns.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** Formats the rows of a summary that say what counts against a verdict, with the entries that would accept it. */
export function blockingRows(verdict: Verdict): readonly (readonly [string, readonly string[]])[] {
  const wrap = (text: string): string[] => wrapHanging(inlineText(text), SUMMARY_WIDTH);
  return [
    ['observed', [...formatObserved(verdict).flatMap(wrap), ...formatEntries(verdict.observed)]],
    ['undecided', [...formatUndecided(verdict).flatMap(wrap), ...formatEntries(verdict.undecided)]],
  ];
}

/**
 * Separates the warnings that the system was not seen to recover, which a summary shows right under its heading, from
 * all others. It omits those that repeat {@link blockingRows}.
 */
export function splitOpenEnds<F extends Pick<Finding, 'kind'>>(
  findings: readonly F[],
  verdict: Verdict,
): { readonly openEnds: readonly F[]; readonly others: readonly F[] } {
  return {
    openEnds: findings.filter(({ kind }) => kind === UNENDED_OUTAGE),
    others: withoutClaimed(findings, verdict).filter(({ kind }) => kind !== UNENDED_OUTAGE),
  };
}
