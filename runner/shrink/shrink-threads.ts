import { changesOf } from '../backend/run-request.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { Seed } from '../../reports/index.ts';
import type { OmittedFaults, Violation } from '../../sim/index.ts';
import { NO_HELPERS } from '../backend/shrink-search.ts';
import type { CandidateResult, ShrinkHelpers } from '../backend/shrink-search.ts';
import type { OpenScenario, ShrinkSearch } from '../backend/simulation-backend.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import type { Host, StartThreads } from '../host/host.ts';
import { OutOfTime } from '../host/time-limit.ts';
import { startThreadPool } from '../threads/thread-pool.ts';
import type { ThreadJob, ThreadPool } from '../threads/thread-pool.ts';

/** The max number of helper threads. Each accepted candidate discards the work on later ones, so more rarely pay. */
const MAX_THREADS = 7;

/** The main thread hands out candidates only between its own runs, so each helper needs some in reserve. */
const TASKS_PER_THREAD = 3;

/** Threads start only once shrinking has taken this long, because a small system is done before they have loaded. */
const START_AFTER_MS = 300;

/** How long a thread may take to end its run, and so to stop its servers. */
const STOP_GRACE_MS = 2_000;

/** The arguments of {@link OpenScenario.shrink}. */
export interface ShrinkSubject {
  readonly seed: Seed;
  readonly violation: Violation;
  readonly directory: string;
  readonly omitted?: OmittedFaults | undefined;
}

interface Setup {
  readonly options: RunOptions;
  /** The scenario's digest in the main thread. Each thread reads the scenario itself, and compares. */
  readonly digest: string;
  /** Shared memory whose only element is the number of cancellations so far. */
  readonly round: Int32Array;
}

/** A candidate to run, unless its round is over. The task null only makes a thread load the system. */
type Task = { readonly subject: ShrinkSubject; readonly candidate: unknown; readonly round: number } | null;

/** Runs shrinking candidates in a worker thread. */
export const SHRINK_JOB: ThreadJob<Setup, Task, CandidateResult | null> = {
  name: 'shrink',
  async start({ options, digest, round }, { backend }) {
    const system = await backend.backendFor(options.scenario, options.mutant, options.upgradeFrom);
    const scenario = system.open(options.scenario, changesOf(options));
    if (scenario.digest !== digest) throw new CommandError('scenario', `${options.scenario} has changed`);
    const searches = new Map<Seed, ShrinkSearch>();

    async function run(task: Task): Promise<CandidateResult | null> {
      const isCancelled = (): boolean => Atomics.load(round, 0) !== task?.round;
      if (task === null || isCancelled()) return null;
      const { seed, violation, directory, omitted } = task.subject;
      const search = searches.getOrInsertComputed(seed, () =>
        scenario.shrink(seed, violation, directory, omitted),
      );
      return search.run(task.candidate, () =>
        isCancelled() ? Promise.reject(new OutOfTime()) : Promise.resolve(),
      );
    }

    // A thread receives several tasks at once, but can simulate only one system of programs at a time.
    let last: Promise<CandidateResult | null> = Promise.resolve(null);
    return (task) => (last = last.then(() => run(task)).catch(() => null));
  },
};

/** The threads that help to shrink the failures of one command. They affect only its speed, never its result. */
export class ShrinkThreads {
  private readonly setup: Setup;
  private readonly host: Host;
  private readonly size: number;
  private readonly startAt: number;
  private pool: ThreadPool<Task, CandidateResult | null> | null = null;
  /** The start of the threads, or null until the first call of `hasCapacity` from `startAt` on begins it. */
  private starting: Promise<void> | null = null;
  /** The number of tasks that the threads can take at once. It is 0 until they have loaded the system. */
  private capacity = 0;
  private readonly running = new Set<Promise<unknown>>();
  /** Whether the threads take no more candidates, because they were closed or one has failed. */
  private isOver = false;

  constructor(options: RunOptions, { digest }: Pick<OpenScenario, 'digest'>, host: Host) {
    this.setup = {
      options,
      digest,
      round: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
    };
    this.host = host;
    this.size = Math.min(MAX_THREADS, (options.jobs ?? host.processors) - 1);
    this.startAt = host.clock() + START_AFTER_MS;
  }

  /** Returns the helpers for one failure. */
  helpersFor(subject: ShrinkSubject): ShrinkHelpers {
    const { startThreads } = this.host;
    if (startThreads === null || this.size === 0) return NO_HELPERS;
    const { round } = this.setup;
    return {
      hasCapacity: () => {
        if (this.starting === null && this.host.clock() >= this.startAt)
          this.starting = this.start(startThreads).catch((error: unknown) => this.giveUp(error));
        return !this.isOver && this.running.size < this.capacity;
      },
      run: (candidate) => this.run({ subject, candidate, round: Atomics.load(round, 0) }),
      cancel: () => void Atomics.add(round, 0, 1),
    };
  }

  /** Ends the threads. */
  async close(): Promise<void> {
    this.isOver = true;
    await this.starting;
    this.pool?.stop(STOP_GRACE_MS);
    await Promise.all(this.running);
    await this.pool?.close();
  }

  private async start(startThreads: StartThreads): Promise<void> {
    const { size } = this;
    const options = { size, tasksPerThread: TASKS_PER_THREAD, keepsEventLoop: true };
    this.pool = await startThreadPool(startThreads, SHRINK_JOB, this.setup, options);
    for (let thread = 0; thread < size; thread += 1)
      void this.run(null).then(() => (this.capacity += TASKS_PER_THREAD));
  }

  /**
   * Resolves with null if the task was cancelled or threw. The main thread runs such a candidate if it needs
   * it.
   */
  private run(task: Task): Promise<CandidateResult | null> {
    if (this.pool === null) throw new Error('a candidate was given to threads that have not started');
    const result = this.pool
      .run(task, 'shrinking')
      .catch((error: unknown) => {
        this.giveUp(error);
        return null;
      })
      .finally(() => this.running.delete(result));
    this.running.add(result);
    return result;
  }

  private giveUp(error: unknown): void {
    if (!this.isOver) this.host.progress.status(`shrinking continues in one thread: ${messageOf(error)}`);
    this.isOver = true;
  }
}
