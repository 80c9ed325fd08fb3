import type { ExclusionCause, FailedRequests, ServedCount } from './activity.ts';

const EXCLUSION_CAUSES: readonly ExclusionCause[] = ['pending', 'queueFull', 'neverArrived'];

/** Adds the counts of later requests to those of earlier ones. */
export function addServed(before: ServedCount, next: ServedCount): ServedCount {
  const excluded = { ...before.excluded };
  for (const cause of EXCLUSION_CAUSES) {
    const times = next.excluded?.[cause];
    if (times !== undefined) excluded[cause] = (excluded[cause] ?? 0) + times;
  }
  const failures = addFailures(before.failures ?? [], next.failures ?? []);
  return {
    asked: before.asked + next.asked,
    served: before.served + next.served,
    ...((before.excluded ?? next.excluded) && { excluded }),
    ...(failures.length > 0 && { failures }),
  };
}

/** The result has the most frequent cause first. Its order does not depend on how a campaign was split into shards. */
function addFailures(before: readonly FailedRequests[], next: readonly FailedRequests[]): FailedRequests[] {
  const byReason = new Map(before.map((each) => [each.reason, each]));
  for (const each of next) {
    const known = byReason.get(each.reason);
    byReason.set(each.reason, known === undefined ? each : { ...known, times: known.times + each.times });
  }
  return [...byReason.values()].sort((a, b) => b.times - a.times || (a.reason < b.reason ? -1 : 1));
}
