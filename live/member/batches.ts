import { MAX_COMMAND_BYTES } from './command-size.ts';
import type { Outcome } from '../machines/packed-machine.ts';
import { RaftError } from './raft-error.ts';

/** Something that is asked for, and waits for what comes of it. */
interface Waiting<Item, Value> {
  readonly item: Item;
  readonly bytes: number;
  readonly resolve: (value: Value) => void;
  readonly reject: (error: RaftError) => void;
  readonly late: NodeJS.Timeout;
  isSent: boolean;
  isOver: boolean;
}

/** Larger batches would be long in the making, and in one message. */
const LARGEST = 1_000;

/** What becomes of a batch. */
export interface Progress {
  /** Whether it can be given up, as nothing waits for it any more. */
  isOver(): boolean;
  /** From now on, it may be done whatever happens. */
  sent(): void;
}

/** Carries out a batch. */
export type Execute<Item, Value> = (
  items: readonly Item[],
  progress: Progress,
) => Promise<readonly Outcome<Value>[] | RaftError>;

/** Carries out what is asked for in batches: all that comes while one is under way is the next one. */
export class Batches<Item, Value> {
  private readonly execute: Execute<Item, Value>;
  private readonly timeout: number;
  private readonly lateError: (isSent: boolean) => RaftError;
  private readonly waiting = new Set<Waiting<Item, Value>>();
  private running: Promise<void> | null = null;

  /** `lateError`: what is wrong when something has waited for `timeout` milliseconds, depending on whether it was sent. */
  constructor(execute: Execute<Item, Value>, timeout: number, lateError: (isSent: boolean) => RaftError) {
    this.execute = execute;
    this.timeout = timeout;
    this.lateError = lateError;
  }

  /** `bytes`: the size of the item. A batch is no larger than one command may be. */
  add(item: Item, bytes = 0): Promise<Value> {
    return new Promise((resolve, reject) => {
      const late = setTimeout(() => {
        this.end(each, this.lateError(each.isSent));
      }, this.timeout);
      const each: Waiting<Item, Value> = { item, bytes, resolve, reject, late, isSent: false, isOver: false };
      this.waiting.add(each);
      this.running ??= this.run();
    });
  }

  /** Resolves when nothing is under way any more. */
  async idle(): Promise<void> {
    await this.running;
  }

  /** Nothing is waited for any longer. */
  close(errorOf: (isSent: boolean) => RaftError): void {
    for (const each of this.waiting) this.end(each, errorOf(each.isSent));
  }

  private async run(): Promise<void> {
    // What arrives in the same turn of the event loop goes together.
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

  private nextBatch(): readonly Waiting<Item, Value>[] {
    const batch: Waiting<Item, Value>[] = [];
    let bytes = 0;
    for (const each of this.waiting) {
      bytes += each.bytes;
      if (batch.length === LARGEST || (batch.length > 0 && bytes > MAX_COMMAND_BYTES)) break;
      batch.push(each);
    }
    return batch;
  }

  private end(each: Waiting<Item, Value>, outcome: Outcome<Value> | RaftError): void {
    if (each.isOver) return;
    each.isOver = true;
    clearTimeout(each.late);
    this.waiting.delete(each);
    if (outcome instanceof RaftError) each.reject(outcome);
    else if ('error' in outcome) each.reject(new RaftError('COMMAND_FAILED', outcome.error));
    else each.resolve(outcome.value);
  }
}
