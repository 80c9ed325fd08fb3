import { mapLeaves } from '../verdict/generated-values.ts';
import type { TimedChanges } from '../verdict/generated-values.ts';
import { isDuring, parseTime } from '../verdict/times.ts';

/** A value that is derived from the clock, such as a token, a date or a one-time code, has a digit and this length. */
const MIN_LENGTH = 6;

const secondOf = (time: number): number => Math.floor(time / 1000);

/**
 * Returns the values that two runs of an experiment may both have written only because they ran in the same second. A
 * value that occurs in the text of the experiment's `inputs`, which are older, is a copy and does not count.
 */
export function suspectedTimestamps(
  earlier: TimedChanges,
  later: TimedChanges,
  inputs: () => string,
): readonly string[] {
  if (secondOf(later.startedAt) > secondOf(earlier.endedAt)) return [];
  const [old, again] = [leavesOf(earlier, 'removed'), leavesOf(later, 'added')];
  const shared = [...leavesOf(earlier, 'added')].filter((text) => {
    const time = parseTime(text);
    // The time of the request itself is recognised without a repetition.
    const isNow = time !== null && isDuring(time, earlier);
    return again.has(text) && !old.has(text) && text.length >= MIN_LENGTH && /\d/.test(text) && !isNow;
  });
  return shared.filter((text) => !inputs().includes(text));
}

function leavesOf({ changes }: TimedChanges, part: 'added' | 'removed'): ReadonlySet<string> {
  const leaves = new Set<string>();
  for (const change of changes)
    mapLeaves(change[part], '', (leaf, path) => {
      // The names of columns are no values, unlike the keys of the objects in a column.
      if (path !== '[]{}') leaves.add(String(leaf));
      return leaf;
    });
  return leaves;
}
