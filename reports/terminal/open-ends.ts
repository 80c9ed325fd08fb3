import { UNENDED_OUTAGE } from '../../sim/index.ts';
import type { Claim } from '../../sim/index.ts';
import { runCommand } from '../rerun.ts';
import type { Rerun } from '../rerun.ts';
import { blockingGroups, withoutClaimed } from '../verdict/verdict-texts.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { sentenceLines } from './summary-facts.ts';

/**
 * Formats the rows of a summary that say what counts against a verdict, with the entries that would accept it. With `rerun`, the
 * command that repeats the first observed failure follows those failures.
 */
export function blockingRows(
  verdict: Verdict,
  rerun?: Rerun,
): readonly (readonly [string, readonly string[]])[] {
  const seed = verdict.observed[0]?.firstSeed;
  return blockingGroups(verdict).flatMap(({ label, texts, entries }) => [
    [label, [...sentenceLines(texts), ...entries]] as const,
    ...(label === 'observed' && seed !== undefined && rerun
      ? [['run', [runCommand(seed, rerun)]] as const]
      : []),
  ]);
}

/**
 * Separates the warnings that the system was not seen to recover, which a summary shows right under its heading, from
 * all others. It omits those that repeat {@link blockingRows}.
 */
export function splitOpenEnds<F extends Claim>(
  findings: readonly F[],
  verdict: Verdict,
): { readonly openEnds: readonly F[]; readonly others: readonly F[] } {
  return {
    openEnds: findings.filter(({ kind }) => kind === UNENDED_OUTAGE),
    others: withoutClaimed(findings, verdict).filter(({ kind }) => kind !== UNENDED_OUTAGE),
  };
}
