import { mergeBy } from '../../primitives/values/group-by.ts';
import type { ExclusionCause, ServedCount } from './activity.ts';

const EXCLUSION_CAUSES: readonly ExclusionCause[] = ['pending', 'queueFull', 'unsent'];

/** Adds the counts of later requests to those of earlier ones. */
export function addServed(before: ServedCount, next: ServedCount): ServedCount {
  const excluded = { ...before.excluded };
  for (const cause of EXCLUSION_CAUSES) {
    const times = next.excluded?.[cause];
    if (times !== undefined) excluded[cause] = (excluded[cause] ?? 0) + times;
  }
  const failures = addGroups(before.failures, next.failures, ({ reason }) => reason);
  const causes = addGroups(before.causes, next.causes, ({ cause }) => cause);
  return {
    asked: before.asked + next.asked,
    served: before.served + next.served,
    ...((before.excluded ?? next.excluded) && { excluded }),
    ...(failures.length > 0 && { failures }),
    ...(causes.length > 0 && { causes }),
  };
}

/** The result has the largest group first. Its order does not depend on how a campaign was split into shards. */
function addGroups<G extends { readonly times: number }>(
  before: readonly G[] | undefined,
  next: readonly G[] | undefined,
  keyOf: (group: G) => string,
): readonly G[] {
  if (next === undefined) return before ?? [];
  const groups = mergeBy([...(before ?? []), ...next], keyOf, (a, b) => ({ ...a, times: a.times + b.times }));
  return groups.sort((a, b) => b.times - a.times || (keyOf(a) < keyOf(b) ? -1 : 1));
}
