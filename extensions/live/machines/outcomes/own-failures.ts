import { isDeepStrictEqual } from 'node:util';
import { FailureFile } from './failure-file.ts';
import { FailureRecord, failuresAt } from './failure-record.ts';
import type { FailedBatch } from './failure-record.ts';

/**
 * The failures in the batches that a member has applied, in memory and in its file. They are needed where the log does
 * not reach: for a streaming machine's journal, and for what a leader of release 0.4.0 has decided.
 */
export class OwnFailures {
  record = new FailureRecord();
  /** The key of the first batch whose outcome in this member's state is not the cluster's, or null. */
  differsAt: number | null = null;
  /** Whether the file lacks something that it should get soon. */
  isStoreDue = false;
  private readonly incarnation: () => number;
  private file: FailureFile | null = null;
  /** `differsAt` of the previous process, until it is known whether this one has rebuilt that part of the state. */
  private differedAt: number | null = null;
  /** The end of the range that a snapshot may rely on. No later write covers less. */
  private neededTo = 0;

  constructor(incarnation: () => number) {
    this.incarnation = incarnation;
  }

  /** Reads the file. `incarnation` is undefined for an empty folder. */
  async open(folder: string, incarnation: number | undefined): Promise<void> {
    this.file = new FailureFile(folder);
    const stored = await this.file.read(incarnation);
    this.record = new FailureRecord(stored);
    this.neededTo = this.record.to;
    this.differedAt = stored?.differsAt ?? null;
  }

  /** Call it once, with the key from which this process applies the batches again. */
  onRebuilt(from: number): void {
    if (this.differedAt !== null && this.differedAt < from) this.differsAt = this.differedAt;
    this.isStoreDue ||= this.differedAt !== null;
    this.differedAt = null;
  }

  at(key: number): readonly number[] | undefined {
    return failuresAt(this.record, key);
  }

  /** Returns whether the record has another outcome for a batch. */
  contradicts([key, offsets]: FailedBatch): boolean {
    return !isDeepStrictEqual(this.at(key) ?? offsets, offsets);
  }

  /** Announces that the batches before a key may never be run, because a snapshot covers them. */
  skipTo(key: number): void {
    this.record.skipTo(key);
  }

  clear(): void {
    this.record = new FailureRecord();
  }

  /** Resolves when the record, up to the key `to`, is durable. A caller need not handle a failure. */
  flush(to = Infinity): Promise<void> {
    const { file, record } = this;
    this.neededTo = Math.min(Math.max(to, this.neededTo), record.to);
    this.isStoreDue = this.neededTo < record.to;
    if (file === null) return Promise.resolve();
    const differsAt = this.differedAt ?? this.differsAt ?? undefined;
    return file.write({ incarnation: this.incarnation(), ...record.before(this.neededTo), differsAt });
  }

  async close(): Promise<void> {
    await this.file?.idle;
  }
}
