import { entryAt } from '../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../core/raft/index.ts';

/** So much of the limit stays in the log after a compaction, for followers that lag a little. */
const TRAILING = 1 / 3;

/** Limits the bytes of the applied entries in the log. Raft counts only entries, and one may have a megabyte. */
export class LogLimit {
  private readonly most: number;
  /** Of the applied entries after `base`. */
  private readonly sizes: number[] = [];
  private bytes = 0;
  private base = 0;
  private wanted = 0;

  constructor(most: number) {
    this.most = most;
  }

  /** Takes note of a member's state. Returns the index up to which its log has to be compacted, once; else null. */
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
    if (this.bytes <= this.most || this.base < this.wanted) return null;
    let dropped = 0;
    for (let left = this.bytes; left > TRAILING * this.most; dropped += 1)
      left -= this.sizes[dropped] ?? left;
    this.wanted = this.base + dropped;
    return this.wanted;
  }
}
