/** No full batch is assumed to be quicker than this many milliseconds, which bounds a queue even without a leader. */
const MIN_BATCH_MS = 5;

/** The number of batches whose median duration predicts the next. One that has waited for an election is ignored. */
const SAMPLES = 3;

/** The share of the timeout that an overloaded queue may take to drain. A longer queue adds latency, but no throughput. */
const QUEUED_SHARE = 1 / 4;

/**
 * Decides how much work may wait in a queue of batches. A queue that is always full serves each request just before
 * its timeout, so that nearly all its work is wasted, and the callers' retries keep it full.
 *
 * Predictions can be wrong, so they apply only after a request has really timed out. A burst that can be served
 * completely is therefore never refused.
 */
export class QueueLimit {
  private readonly timeout: number;
  /** The durations of the latest batches that were served, in milliseconds. */
  private durations: readonly number[] = [];
  private batchMs = MIN_BATCH_MS;
  private overloadedUntil = -Infinity;

  /** Creates the limit for requests that time out after `timeout` milliseconds. */
  constructor(timeout: number) {
    this.timeout = timeout;
  }

  /** The maximum amount of waiting work, in full batches. One can always wait behind the one that is running. */
  get maxLoad(): number {
    return Math.max(
      2,
      this.isOverloaded ? (QUEUED_SHARE * this.timeout) / this.batchMs : this.timeout / MIN_BATCH_MS,
    );
  }

  /** The time in milliseconds after which a request is not worth sending, because its response would be too late. */
  get maxWait(): number {
    return this.isOverloaded ? Math.max(this.timeout / 2, this.timeout - 2 * this.batchMs) : Infinity;
  }

  onServed(milliseconds: number): void {
    this.durations = [...this.durations, milliseconds].slice(-SAMPLES);
    const median = this.durations.toSorted((a, b) => a - b)[(this.durations.length - 1) >> 1] ?? 0;
    this.batchMs = Math.max(MIN_BATCH_MS, median);
  }

  /** Records that a request has timed out or was refused. */
  onUnserved(): void {
    this.overloadedUntil = performance.now() + this.timeout;
  }

  onEmpty(): void {
    this.overloadedUntil = -Infinity;
  }

  private get isOverloaded(): boolean {
    return performance.now() < this.overloadedUntil;
  }
}
