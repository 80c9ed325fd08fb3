import { UNENDED_OUTAGE } from '../../sim/index.ts';
import type { Finding } from '../../sim/index.ts';
import { inlineText } from '../text/inline-text.ts';
import { formatUndecided, withoutClaimed } from '../verdict/verdict-texts.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { wrapHanging } from './columns.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** Formats the undecided checks of a verdict, for a summary. */
export function undecidedLines(verdict: Verdict): string[] {
  return formatUndecided(verdict).flatMap((text) => wrapHanging(inlineText(text), SUMMARY_WIDTH));
}

/**
 * Separates the warnings that the system was not seen to recover, which a summary shows right under its heading, from
 * all others. It omits those that repeat {@link undecidedLines}.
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
