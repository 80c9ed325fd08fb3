import { entryAt } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';

/**
 * The fraction of the size limit that stays in the log after a compaction, for followers that lag slightly.
 */
const TRAILING = 1 / 3;

/**
 * Limits the total size in bytes of the applied entries in the log. Raft itself counts only entries, and one
 * entry can be as large as 1 MiB.
 */
export class LogLimit {
  private readonly maxBytes: number;
  /** The size in bytes of each applied entry after index `base`. */
  private readonly sizes: number[] = [];
  private bytes = 0;
  private base = 0;
  private wanted = 0;

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  /**
   * Updates the size from a member's state. When the limit is exceeded, returns the index up to which the log
   * must be compacted, once per compaction. Otherwise returns null.
   */
  exceeded<M extends MachineTypes>({ durable: { log }, replica }: RaftState<M>): number | null {
    if (log.baseIndex > this.base) {
      for (const size of this.sizes.splice(0, log.baseIndex - this.base)) this.bytes -= size;
      this.base = log.baseIndex;
    }
    for (let index = this.base + this.sizes.length + 1; index <= replica.applied; index += 1) {
      const size = JSON.stringify(entryAt(log, index)).length;
      this.sizes.push(size);
      this.bytes += size;
    }
    if (this.bytes <= this.maxBytes || this.base < this.wanted) return null;
    let dropped = 0;
    for (let left = this.bytes; left > TRAILING * this.maxBytes; dropped += 1)
      left -= this.sizes[dropped] ?? left;
    this.wanted = this.base + dropped;
    return this.wanted;
  }
}
