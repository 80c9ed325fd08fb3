import type { RunSize } from '../run/shrunk-report.ts';
import type { CampaignFailure } from './failure-list.ts';

/**
 * Returns the failure with the smallest shrunk run, which is the easiest to understand, or undefined if there
 * are no failures.
 */
export function clearestFailure(failures: readonly CampaignFailure[]): CampaignFailure | undefined {
  const [first, ...others] = failures;
  if (first === undefined) return undefined;
  return others.reduce(
    (best, next) => (isSmaller(next.shrunk?.after, best.shrunk?.after) ? next : best),
    first,
  );
}

function isSmaller(one: RunSize | undefined, other: RunSize | undefined): boolean {
  if (one === undefined || other === undefined) return one !== undefined;
  const [parts, otherParts] = [one, other].map(({ faults, requests }) => faults + requests) as [
    number,
    number,
  ];
  return parts === otherParts ? one.virtualMs < other.virtualMs : parts < otherParts;
}
