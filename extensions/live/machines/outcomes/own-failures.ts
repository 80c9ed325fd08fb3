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
  /** `finalBefore` of the previous process. */
  wasFinalBefore = 0;
  /** The key after the last batch in the record whose failures the log may not state. */
  private unloggedTo = 0;
  private readonly incarnation: () => number;
  private readonly finalBefore: (next: number) => number;
  private file: FailureFile | null = null;
  /** `differsAt` of the previous process, until it is known whether this one has rebuilt that part of the state. */
  private differedAt: number | null = null;
  /** The end of the range that a snapshot may rely on. No later write covers less. */
  private neededTo = 0;

  constructor(incarnation: () => number, finalBefore: (next: number) => number) {
    this.incarnation = incarnation;
    this.finalBefore = finalBefore;
  }

  /** The key from which each failure that this member has passed has a failure entry. */
  get loggedFrom(): number {
    return Math.max(this.record.from, Math.min(this.unloggedTo, this.record.to));
  }

  /** Call it before a batch is added whose failures the log does not state. */
  onUnlogged(key: number): void {
    this.unloggedTo = Math.max(this.unloggedTo, key + 1);
    this.isStoreDue ||= key >= this.record.to;
  }

  /** Reads the file. `incarnation` is undefined for an empty folder. */
  async open(folder: string, incarnation: number | undefined): Promise<void> {
    this.file = new FailureFile(folder);
    const stored = await this.file.read(incarnation);
    this.record = new FailureRecord(stored);
    this.neededTo = this.record.to;
    this.differedAt = stored?.differsAt ?? null;
    this.wasFinalBefore = stored?.finalBefore ?? 0;
    this.unloggedTo = (this.record.batches.at(-1)?.[0] ?? -1) + 1;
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
    const own = { incarnation: this.incarnation(), differsAt, finalBefore: this.finalBefore(this.neededTo) };
    return file.write({ ...record.before(this.neededTo), ...own });
  }

  async close(): Promise<void> {
    await this.file?.idle;
  }
}
