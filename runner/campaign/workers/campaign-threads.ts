import type { FailureFiles } from '../../../reports/index.ts';
import { CommandError, asCommandError } from '../../host/command-error.ts';
import type { StartThreads } from '../../host/host.ts';
import { interruptedAt } from '../../host/interrupt.ts';
import type { YieldNow } from '../../host/slices.ts';
import type { NotShrunk, SmallestRun } from '../../shrink/shrink-result.ts';
import { deserializeError, serializeError } from '../../threads/serialized-error.ts';
import type { SerializedError } from '../../threads/serialized-error.ts';
import { startThreadPool } from '../../threads/thread-pool.ts';
import type { ThreadJob } from '../../threads/thread-pool.ts';
import { RangeRunner } from '../queue/range-runner.ts';
import type {
  CampaignSetup,
  CampaignThreads,
  CompletedRun,
  PartialRangeResult,
  SeedRange,
  ShrinkTask,
} from './worker-pool.ts';
import { WorkerTasks } from './worker-tasks.ts';

/** How long a thread may take to stop. It checks the stop flag every few milliseconds, unless a step never returns. */
export const STOP_GRACE_MS = 5_000;

/** What each kind of task returns. */
interface Results {
  readonly runs: { readonly runs: readonly CompletedRun[]; readonly fault: SerializedError | null };
  readonly files: FailureFiles;
  readonly part: PartialRangeResult;
  readonly smallest: SmallestRun | NotShrunk;
}

type Task =
  | { readonly kind: 'runs'; readonly range: SeedRange }
  | { readonly kind: 'files'; readonly run: CompletedRun; readonly isBrief: boolean }
  | { readonly kind: 'part'; readonly range: SeedRange }
  | { readonly kind: 'smallest'; readonly failure: ShrinkTask };

/** Runs the tasks of a campaign in a worker thread. */
export const CAMPAIGN_JOB: ThreadJob<CampaignSetup, Task, Results[keyof Results]> = {
  name: 'campaign',
  async start(setup, { host: machine, backend, isStopped }) {
    const { mutant = null, upgradeFrom, coverage } = setup;
    const host = mutant === null ? machine : { ...machine, mutant };
    // The stop flag is the thread's only input, so there is nothing to wait for.
    const yieldNow: YieldNow = (position) =>
      isStopped() ? Promise.reject(interruptedAt(position)) : Promise.resolve();
    const system = await backend.backendFor(setup.scenario, mutant, upgradeFrom, coverage);
    const tasks = new WorkerTasks(setup, host, system, yieldNow);
    const ranges = new RangeRunner(setup, tasks, host);
    return async (task) => {
      if (task.kind === 'files') return tasks.files(task.run, task.isBrief);
      if (task.kind === 'smallest') return tasks.smallest(task.failure, isStopped);
      if (isStopped()) throw new CommandError('interrupted', 'interrupted before the run');
      if (task.kind === 'part') return ranges.part(task.range);
      const { runs, fault } = await tasks.runs(task.range);
      return { runs, fault: fault === null ? null : serializeError(fault) };
    };
  },
};

/** Starts worker threads for the runs of a campaign. */
export async function campaignThreads(
  size: number,
  setup: CampaignSetup,
  startThreads: StartThreads,
): Promise<CampaignThreads> {
  const pool = await startThreadPool(startThreads, CAMPAIGN_JOB, setup, { size });
  const run = <T extends Task>(task: T, activity: string): Promise<Results[T['kind']]> =>
    pool.run(task, `${activity} of ${setup.scenario}`) as Promise<Results[T['kind']]>;
  return {
    size,
    async runs(range) {
      const { from, to } = range;
      try {
        const { runs, fault } = await run(
          { kind: 'runs', range },
          from === to ? `seed ${from}` : `seeds ${from}..${to}`,
        );
        return { runs, fault: fault === null ? null : deserializeError(fault) };
      } catch (error) {
        return { runs: [], fault: asCommandError(error) };
      }
    },
    files: (failed, isBrief = false) =>
      run({ kind: 'files', run: failed, isBrief }, `the report of seed ${failed.seed}`),
    part: (range) => run({ kind: 'part', range }, `seeds ${range.from}..${range.to}`),
    smallest: (failure) => run({ kind: 'smallest', failure }, `shrinking seed ${failure.seed}`),
    stop: () => pool.stop(STOP_GRACE_MS),
    close: () => pool.close(),
  };
}
