import type { ClusterLog } from '../../../cluster.ts';
import { lastIndexOf, sameEntry, termOf } from '../../../tracking/log-reading.ts';

/**
 * The difference between two versions of a log. The object is reused, so its fields are valid only until the
 * next comparison.
 */
export class LogChange {
  /** The index of the first new entry, or the new last index + 1 if there is none. */
  firstNew = 0;
  /** The first index whose entry was removed or replaced (not merely compacted), or 0 if there is none. */
  cutFrom = 0;

  /**
   * Compares two versions of a log. It takes constant time if they share their array, and linear time after a
   * compaction or truncation.
   */
  compare(before: ClusterLog, after: ClusterLog): this {
    const lastBefore = lastIndexOf(before);
    const lastAfter = lastIndexOf(after);
    this.cutFrom = 0;
    if (before.entries === after.entries && before.baseIndex === after.baseIndex) {
      this.firstNew = Math.min(lastBefore, lastAfter) + 1;
      if (lastAfter < lastBefore) this.cutFrom = lastAfter + 1;
      return this;
    }
    const base = after.baseIndex;
    if (base < before.baseIndex || base > lastBefore) {
      // The logs do not overlap at the new base, so all entries are new and the old ones count as compacted.
      this.firstNew = base + 1;
      return this;
    }
    if (termOf(before, base) !== after.baseTerm) {
      // After a different prefix, even an identical entry counts as new.
      this.firstNew = base + 1;
      this.cutFrom = base;
      return this;
    }
    const shared = Math.min(lastBefore, lastAfter);
    let index = base + 1;
    while (index <= shared) {
      const left = before.entries[index - before.baseIndex - 1];
      const right = after.entries[index - base - 1];
      if (left !== right && (left === undefined || right === undefined || !sameEntry(left, right))) break;
      index += 1;
    }
    this.firstNew = index;
    if (index <= lastBefore) this.cutFrom = index;
    return this;
  }
}
