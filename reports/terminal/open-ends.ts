import { UNDECIDED, UNENDED_OUTAGE } from '../../sim/index.ts';
import type { Finding } from '../../sim/index.ts';

/**
 * Separates the warnings that qualify a verdict, because the system was not seen to recover, from all others. A summary
 * shows them right under its heading.
 */
export function splitOpenEnds<F extends Pick<Finding, 'kind'>>(
  findings: readonly F[],
): { readonly openEnds: readonly F[]; readonly others: readonly F[] } {
  const isOpenEnd = ({ kind }: F): boolean => kind === UNDECIDED || kind === UNENDED_OUTAGE;
  return { openEnds: findings.filter(isOpenEnd), others: findings.filter((each) => !isOpenEnd(each)) };
}
