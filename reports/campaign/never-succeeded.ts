import { gap } from '../../sim/checks/property/claim.ts';
import type { Claim } from '../../sim/checks/property/claim.ts';
import type { Evidence } from './evidence.ts';
import { formatFailures } from './nothing-tested.ts';

/**
 * The minimum number of failed attempts before a request is reported as never succeeding. With fewer, all of
 * them can fail by chance, for example during a partition.
 */
const MIN_ATTEMPTS = 3;

const REMEDY = 'If a request is meant to be rejected, give it a field such as `expectedStatus: 404`.';

/**
 * Returns a gap for each request that was attempted repeatedly and never succeeded, although others did, because the code
 * behind it is untested. `nothingTested` covers the case in which nothing succeeded.
 */
export function neverSucceeded({ attempts }: Pick<Evidence, 'attempts'>): readonly Claim[] {
  return attempts
    .filter(({ succeeded }) => succeeded > 0)
    .flatMap(({ alike = [] }) => alike)
    .filter(({ tried, succeeded }) => succeeded === 0 && tried >= MIN_ATTEMPTS)
    .sort((a, b) => b.tried - a.tried)
    .map(({ what, failures }) => {
      // The name ends with a parenthesis for a call, and for a request that already has that field.
      const claim = gap(what, 'which never succeeded', what.endsWith(')') ? undefined : REMEDY);
      return { ...claim, key: what, text: `${claim.text}: ${formatFailures(failures)}` };
    });
}
