/** An open file, with the number of its file's failed syncs that it has reported, or that came before it was opened. */
export interface SyncErrorCursor {
  reportedFailures: number;
}

/** Counts the failed syncs of each file of a disk. Like Linux, it reports a failure once to each open file. */
export class SyncErrors {
  private readonly failures = new Map<number, number>();

  countOf(inode: number): number {
    return this.failures.get(inode) ?? 0;
  }

  /** Records a sync, and returns whether it must fail: by itself, or because that of another open file has. */
  mustFail(inode: number, hasFailed: boolean, cursor: SyncErrorCursor | undefined): boolean {
    if (hasFailed) this.failures.set(inode, this.countOf(inode) + 1);
    if (cursor === undefined) return hasFailed;
    const isUnreported = cursor.reportedFailures < this.countOf(inode);
    cursor.reportedFailures = this.countOf(inode);
    return isUnreported;
  }
}
