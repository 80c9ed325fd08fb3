import { MAX_COMMAND_BYTES } from './command-size.ts';
import type { Outcome } from '../machines/batch-machine.ts';
import { QueueLimit } from './queue-limit.ts';
import { RaftError } from './raft-error.ts';

/** A submitted item that is waiting for its result. */
interface PendingItem<Item, Value> {
  readonly item: Item;
  readonly bytes: number;
  readonly addedAt: number;
  readonly resolve: (value: Value) => void;
  readonly reject: (error: RaftError) => void;
  readonly late: NodeJS.Timeout;
  isSent: boolean;
  isOver: boolean;
}

/**
 * The maximum number of items in a batch. Larger batches would take too long to encode and send as one
 * message.
 */
const MAX_BATCH_ITEMS = 1_000;

/**
 * The number of items by which a queue that is too long is shortened between two batches. Their callers all resume in
 * one turn of the event loop, and must not delay the heartbeats.
 */
const MAX_SHED_ITEMS = 10_000;

/**
 * The maximum delay of a refusal, in milliseconds. Without one, a caller that retries at once would never yield to the
 * event loop, so that the queue could not drain, and the whole process would hang.
 */
const REFUSAL_DELAY_MS = 10;

/** The handle through which the executor of a batch checks for cancellation and reports that it was sent. */
export interface BatchProgress {
  /** Returns whether the batch must be abandoned, because callers are no longer waiting for it. */
  isOver(): boolean;
  /** Marks the batch as sent. From then on, it may take effect even if no response arrives. */
  sent(): void;
}

/** Executes a batch, and resolves with one outcome per item or with an error for the whole batch. */
export type Execute<Item, Value> = (
  items: readonly Item[],
  progress: BatchProgress,
) => Promise<readonly (Outcome<Value> | RaftError)[] | RaftError>;

/**
 * Groups submitted items into batches, and executes one batch at a time. Items that arrive while a batch is
 * running form the next one, unless the {@link QueueLimit} refuses them.
 */
export class Batcher<Item, Value> {
  private readonly execute: Execute<Item, Value>;
  private readonly timeout: number;
  private readonly timeoutError: (isSent: boolean) => RaftError;
  private readonly waiting = new Set<PendingItem<Item, Value>>();
  private readonly limit: QueueLimit;
  /** The total size of the waiting items, including those of the running batch. */
  private bytes = 0;
  /** The error that refusals share until the next batch, because a stack trace costs more than serving an item. */
  private overloadError: RaftError | null = null;
  /** The rejection that the callers share which are being refused now. */
  private nextRefusal: Promise<never> | null = null;
  private running: Promise<void> | null = null;

  /**
   * Creates a batcher. `timeoutError` builds the error for an item that has waited for `timeout`
   * milliseconds, depending on whether it was sent.
   */
  constructor(execute: Execute<Item, Value>, timeout: number, timeoutError: (isSent: boolean) => RaftError) {
    this.execute = execute;
    this.timeout = timeout;
    this.timeoutError = timeoutError;
    this.limit = new QueueLimit(timeout);
  }

  /**
   * Submits an item of `bytes` bytes, and resolves with its result. A batch never exceeds the size limit of a
   * single command.
   */
  add(item: Item, bytes = 0): Promise<Value> {
    if (this.load >= this.limit.maxLoad) return this.refuseSoon();
    return new Promise((resolve, reject) => {
      const late = setTimeout(() => {
        this.limit.onUnserved();
        this.end(each, this.timeoutError(each.isSent));
      }, this.timeout);
      const each: PendingItem<Item, Value> = {
        item,
        bytes,
        addedAt: performance.now(),
        resolve,
        reject,
        late,
        isSent: false,
        isOver: false,
      };
      this.waiting.add(each);
      this.bytes += bytes;
      this.running ??= this.run();
    });
  }

  /** Resolves when no batch is running any more. */
  async idle(): Promise<void> {
    await this.running;
  }

  /** Rejects all waiting items with the error from `errorOf`. */
  close(errorOf: (isSent: boolean) => RaftError): void {
    for (const each of this.waiting) this.end(each, errorOf(each.isSent));
  }

  private async run(): Promise<void> {
    // Waiting one turn of the event loop lets items that arrive together share a batch.
    await new Promise((turn) => setImmediate(turn));
    while (this.waiting.size > 0) {
      await this.runBatch(this.nextBatch());
      this.overloadError = null;
      this.shed();
    }
    this.limit.onEmpty();
    this.running = null;
  }

  private async runBatch(batch: readonly PendingItem<Item, Value>[]): Promise<void> {
    const startedAt = performance.now();
    // A caller that has been told that its item was not sent relies on that, so the others need a new batch.
    const isOutdated = (): boolean => batch.some(({ isOver, isSent }) => isOver && !isSent);
    const outcomes = await this.execute(
      batch.map(({ item }) => item),
      {
        isOver: () => isOutdated() || batch.every(({ isOver }) => isOver),
        sent() {
          for (const each of batch) each.isSent = true;
        },
      },
    );
    if (outcomes instanceof RaftError) {
      if (!isOutdated()) for (const each of batch) this.end(each, outcomes);
      return;
    }
    this.limit.onServed(performance.now() - startedAt);
    for (const [position, each] of batch.entries())
      this.end(each, outcomes[position] ?? { error: 'there is no result' });
  }

  /** The amount of waiting work, in full batches. */
  private get load(): number {
    return Math.max(this.waiting.size / MAX_BATCH_ITEMS, this.bytes / MAX_COMMAND_BYTES);
  }

  /** Refuses what exceeds the limit, from the oldest item, which has the least time left. No batch may be running. */
  private shed(): void {
    const { maxLoad, maxWait } = this.limit;
    const oldest = performance.now() - maxWait;
    const minSize = this.waiting.size - MAX_SHED_ITEMS;
    for (const each of this.waiting) {
      if (each.addedAt >= oldest && (this.load <= maxLoad || this.waiting.size <= minSize)) return;
      this.end(each, this.refusal());
    }
  }

  private refuseSoon(): Promise<never> {
    const error = this.refusal();
    this.nextRefusal ??= new Promise((_resolve, reject) => {
      setTimeout(() => {
        this.nextRefusal = null;
        reject(error);
      }, REFUSAL_DELAY_MS);
    });
    return this.nextRefusal;
  }

  private refusal(): RaftError {
    this.limit.onUnserved();
    this.overloadError ??= new RaftError(
      'NO_LEADER',
      'the member is overloaded: more requests are waiting for the leader than can be served in time, and nothing was written: try again after a pause',
    );
    return this.overloadError;
  }

  private nextBatch(): readonly PendingItem<Item, Value>[] {
    const batch: PendingItem<Item, Value>[] = [];
    let bytes = 0;
    for (const each of this.waiting) {
      bytes += each.bytes;
      if (batch.length === MAX_BATCH_ITEMS || (batch.length > 0 && bytes > MAX_COMMAND_BYTES)) break;
      batch.push(each);
    }
    return batch;
  }

  private end(each: PendingItem<Item, Value>, outcome: Outcome<Value> | RaftError): void {
    if (each.isOver) return;
    each.isOver = true;
    clearTimeout(each.late);
    this.waiting.delete(each);
    this.bytes -= each.bytes;
    if (outcome instanceof RaftError) each.reject(outcome);
    else if ('error' in outcome)
      each.reject(
        new RaftError(outcome.isApplied ? 'APPLIED_WITHOUT_RESULT' : 'COMMAND_FAILED', outcome.error),
      );
    else each.resolve(outcome.value);
  }
}
