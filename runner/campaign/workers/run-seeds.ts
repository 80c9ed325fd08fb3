import type { WorkerPool, CompletedRun, CompletedRange, SeedRange } from './worker-pool.ts';
import { SeedChunks } from './seed-chunks.ts';

/** Seeds that may be done while an earlier one is still running: their results are kept in memory. */
const MAX_AHEAD = 1_024;

/** What is done with the runs of a campaign. */
interface SeedRunConsumer {
  /** Whether more runs are wanted; asked before each chunk but the very first. */
  more(): boolean;
  /** A chunk is ready, perhaps before earlier ones: `done` runs in all. */
  ready(done: number): void;
  /** Takes the runs, each once, in order of seed. */
  take(run: CompletedRun): Promise<void>;
  /** Whether what was taken is all that was wanted; asked after each. What was made beyond that is thrown away. */
  enough(): boolean;
}

/**
 * Has the worker pool run the seeds, and consumes the results in order of seed. Everything ends at the first seed that
 * has no verdict, as if the seeds had run one after the other, and at the seed after which the consumer has enough.
 *
 * @throws {CommandError} why the first of those seeds came to none
 */
export async function runSeeds(pool: WorkerPool, seeds: SeedRange, consumer: SeedRunConsumer): Promise<void> {
  const chunks = new SeedChunks(seeds, pool.size);
  const waiting = new Map<number, CompletedRange>();
  let due = seeds.from;
  let done = 0;
  let taking = false;
  let ended = false;
  let paused: (() => void)[] = [];

  const resume = (): void => {
    const all = paused;
    paused = [];
    for (const go of all) go();
  };

  /** Takes what is due, one at a time. */
  async function takeDue(): Promise<void> {
    if (taking) return;
    taking = true;
    try {
      for (let made = waiting.get(due); made !== undefined && !ended; made = waiting.get(due)) {
        waiting.delete(due);
        for (const run of made.runs) {
          await consumer.take(run);
          due += 1;
          if (!consumer.enough()) continue;
          ended = true;
          pool.stop();
          return;
        }
        if (made.fault !== null) throw made.fault;
        resume();
      }
    } finally {
      taking = false;
    }
  }

  async function lane(): Promise<void> {
    try {
      while (!ended && (chunks.upcoming === seeds.from || consumer.more())) {
        const chunk = chunks.take();
        if (chunk === null) break;
        const made = await pool.runs(chunk);
        if (ended) break;
        const ms = made.runs.reduce((sum, { realMs }) => sum + realMs, 0);
        chunks.learn(made.runs.length, ms);
        // Nothing after a seed without a verdict counts.
        if (made.fault !== null) chunks.endAt(chunk.from);
        waiting.set(chunk.from, made);
        done += made.runs.length;
        consumer.ready(done);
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
