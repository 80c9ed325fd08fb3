import type { WorkerPool, CompletedRun, CompletedRange, SeedRange } from './worker-pool.ts';
import { SeedChunks } from './seed-chunks.ts';

/**
 * The maximum number of seeds that may finish while an earlier one is still running. Results are consumed in
 * seed order, so theirs are kept in memory until then.
 */
const MAX_AHEAD = 1_024;

/** Consumes the runs of a campaign, and decides when to stop. */
interface SeedRunConsumer {
  /** Whether more runs are wanted. It is called before each chunk except the first. */
  more(): boolean;
  /** Takes the runs, each once, in order of seed. */
  take(run: CompletedRun): Promise<void>;
  /**
   * Whether the runs taken so far suffice. It is called after each run, and any later results are discarded.
   */
  enough(): boolean;
}

/**
 * Runs the seeds in a worker pool, and consumes the results in seed order. It stops when the consumer has
 * enough, or at the first seed without a verdict, as if the seeds had run sequentially.
 *
 * @throws {CommandError} the error of the first seed without a verdict
 */
export async function runSeeds(
  pool: Pick<WorkerPool, 'size' | 'runs' | 'stop'>,
  seeds: SeedRange,
  consumer: SeedRunConsumer,
): Promise<void> {
  const chunks = new SeedChunks(seeds, pool.size);
  // `waiting` holds the finished chunks by their first seed, and `due` is the next seed for the consumer.
  const waiting = new Map<number, CompletedRange>();
  let due = seeds.from;
  let taking = false;
  // Set by an error or `enough`, and discards the running chunks. If only `more` is false, they still count.
  let ended = false;
  let paused: (() => void)[] = [];

  const resume = (): void => {
    const all = paused;
    paused = [];
    for (const go of all) go();
  };

  /**
   * Passes the finished runs that are next in seed order to the consumer. Only one call is active at a time.
   */
  async function takeDue(): Promise<void> {
    if (taking) return;
    taking = true;
    try {
      for (
        let completed = waiting.get(due);
        completed !== undefined && !ended;
        completed = waiting.get(due)
      ) {
        waiting.delete(due);
        for (const run of completed.runs) {
          await consumer.take(run);
          due += 1;
          if (!consumer.enough()) continue;
          ended = true;
          pool.stop();
          return;
        }
        if (completed.fault !== null) throw completed.fault;
        resume();
      }
    } finally {
      taking = false;
    }
  }

  // Each lane keeps one worker busy. It pauses if it gets too far ahead of the next seed to be consumed.
  async function lane(): Promise<void> {
    try {
      while (!ended && (chunks.upcoming === seeds.from || consumer.more())) {
        const chunk = chunks.take();
        if (chunk === null) break;
        const completed = await pool.runs(chunk);
        if (ended) break;
        const ms = completed.runs.reduce((sum, { realMs }) => sum + realMs, 0);
        chunks.recordDuration(completed.runs.length, ms);
        // Nothing after a seed without a verdict counts.
        if (completed.fault !== null) chunks.endAt(chunk.from);
        waiting.set(chunk.from, completed);
        await takeDue();
        while (!ended && chunks.upcoming - due > MAX_AHEAD) {
          await new Promise<void>((go) => {
            paused.push(go);
          });
        }
      }
    } catch (error) {
      ended = true;
      pool.stop();
      throw error;
    } finally {
      if (ended) resume();
    }
  }

  const lanes = await Promise.allSettled(Array.from({ length: pool.size }, lane));
  const failed = lanes.find((each) => each.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
}
