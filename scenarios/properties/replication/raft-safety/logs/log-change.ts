import { dequal } from 'dequal';
import type { ClusterLog } from '../../../cluster.ts';
import { entryOf, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';

/** The difference between two versions of a log. */
interface LogChange {
  /** The index of the first new entry, or the new last index + 1 if there is none. */
  readonly firstNew: number;
  /** The first index whose entry was removed or replaced (not merely compacted), or 0 if there is none. */
  readonly cutFrom: number;
}

/** Compares two versions of a log. It takes constant time if they share their array, and linear time otherwise. */
export function compareLogs(before: ClusterLog | undefined, after: ClusterLog): LogChange {
  const base = after.baseIndex;
  // If the logs do not overlap at the new base, all entries are new, and the old ones count as compacted.
  if (before === undefined || base < before.baseIndex || base > lastIndexOf(before))
    return { firstNew: base + 1, cutFrom: 0 };
  // After a different prefix, even an identical entry counts as new.
  if (termOf(before, base) !== after.baseTerm) return { firstNew: base + 1, cutFrom: base };
  const shared = Math.min(lastIndexOf(before), lastIndexOf(after));
  let index = before.entries === after.entries && before.baseIndex === base ? shared + 1 : base + 1;
  while (index <= shared && dequal(entryOf(before, index), entryOf(after, index))) index += 1;
  return { firstNew: index, cutFrom: index <= lastIndexOf(before) ? index : 0 };
}
