import { MAX_COMMAND_BYTES } from './command-size.ts';
import type { Outcome } from '../machines/batch-machine.ts';
import { RaftError } from './raft-error.ts';

/** A submitted item that is waiting for its result. */
interface PendingItem<Item, Value> {
  readonly item: Item;
  readonly bytes: number;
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

/** The handle through which the executor of a batch checks for cancellation and reports that it was sent. */
export interface BatchProgress {
  /** Returns whether the batch can be abandoned, because no caller is waiting for it any more. */
  isOver(): boolean;
  /** Marks the batch as sent. From then on, it may take effect even if no response arrives. */
  sent(): void;
}

/** Executes a batch, and resolves with one outcome per item or with an error for the whole batch. */
export type Execute<Item, Value> = (
  items: readonly Item[],
  progress: BatchProgress,
) => Promise<readonly Outcome<Value>[] | RaftError>;

/**
 * Groups submitted items into batches, and executes one batch at a time. Items that arrive while a batch is
 * running form the next one.
 */
export class Batcher<Item, Value> {
  private readonly execute: Execute<Item, Value>;
  private readonly timeout: number;
  private readonly timeoutError: (isSent: boolean) => RaftError;
  private readonly waiting = new Set<PendingItem<Item, Value>>();
  private running: Promise<void> | null = null;

  /**
   * Creates a batcher. `timeoutError` builds the error for an item that has waited for `timeout`
   * milliseconds, depending on whether it was sent.
   */
  constructor(execute: Execute<Item, Value>, timeout: number, timeoutError: (isSent: boolean) => RaftError) {
    this.execute = execute;
    this.timeout = timeout;
    this.timeoutError = timeoutError;
  }

  /**
   * Submits an item of `bytes` bytes, and resolves with its result. A batch never exceeds the size limit of a
   * single command.
   */
  add(item: Item, bytes = 0): Promise<Value> {
    return new Promise((resolve, reject) => {
      const late = setTimeout(() => {
        this.end(each, this.timeoutError(each.isSent));
      }, this.timeout);
      const each: PendingItem<Item, Value> = {
        item,
        bytes,
        resolve,
        reject,
        late,
        isSent: false,
        isOver: false,
      };
      this.waiting.add(each);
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
      const batch = this.nextBatch();
      const outcomes = await this.execute(
        batch.map(({ item }) => item),
        {
          isOver: () => batch.every(({ isOver }) => isOver),
          sent() {
            for (const each of batch) each.isSent = true;
          },
        },
      );
      for (const [position, each] of batch.entries()) {
        if (outcomes instanceof RaftError) this.end(each, outcomes);
        else this.end(each, outcomes[position] ?? { error: 'there is no result' });
      }
    }
    this.running = null;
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
    if (outcome instanceof RaftError) each.reject(outcome);
    else if ('error' in outcome) each.reject(new RaftError('COMMAND_FAILED', outcome.error));
    else each.resolve(outcome.value);
  }
}
