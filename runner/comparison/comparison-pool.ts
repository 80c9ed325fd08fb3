import type { FailureFiles } from '../../reports/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { STOP_GRACE_MS } from '../campaign/workers/campaign-threads.ts';
import type { CampaignSetup, CompletedRun } from '../campaign/workers/worker-pool.ts';
import { WorkerTasks } from '../campaign/workers/worker-tasks.ts';
import type { Host } from '../host/host.ts';
import { interruptedAt } from '../host/interrupt.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { YieldNow } from '../host/slices.ts';
import { startThreadPool } from '../threads/thread-pool.ts';
import type { ThreadJob } from '../threads/thread-pool.ts';

/** Executes the runs of several campaigns, one for each row of a comparison, with the same workers. */
export interface ComparisonPool {
  readonly size: number;
  /** @throws {CommandError} if the run ends without a verdict */
  run(row: number, seed: number): Promise<CompletedRun>;
  /** Repeats a failed seed, and writes its trace and its reports. */
  files(row: number, seed: number): Promise<FailureFiles>;
  stop(): void;
  close(): Promise<void>;
}

type Task = { readonly row: number } & ({ readonly seed: number } | { readonly failed: number });

type Result = CompletedRun | FailureFiles;

/** Returns the function that executes a task in this thread. Each row's scenario is opened at its first task. */
function executorOf(
  setups: readonly CampaignSetup[],
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  yieldNow: YieldNow,
): (task: Task) => Promise<Result> {
  const opened: WorkerTasks[] = [];
  const runOf = async (tasks: WorkerTasks, seed: number): Promise<CompletedRun> => {
    const { runs, fault } = await tasks.runs({ from: seed, to: seed });
    if (fault !== null) throw fault;
    return runs[0] ?? missing('the run of a seed');
  };
  return async (task) => {
    const setup = setups[task.row] ?? missing('the setup of a row');
    if ('seed' in task) {
      const changes = { ...setup.changes, measuresToEnd: true } as const;
      return runOf(
        (opened[task.row] ??= new WorkerTasks({ ...setup, changes }, host, backend, yieldNow)),
        task.seed,
      );
    }
    // The files are those of the seed by itself, which ends at the first missed objective.
    const tasks = new WorkerTasks(setup, host, backend, yieldNow);
    return tasks.files(await runOf(tasks, task.failed));
  };
}

/** Runs the tasks of a comparison in a worker thread. */
export const COMPARISON_JOB: ThreadJob<readonly CampaignSetup[], Task, Result> = {
  name: 'comparison',
  async start(setups, { host, backend, isStopped }) {
    const { scenario, mutant = null, upgradeFrom } = setups[0] ?? missing('the setup of a row');
    const yieldNow: YieldNow = (position) =>
      isStopped() ? Promise.reject(interruptedAt(position)) : Promise.resolve();
    const system = await backend.backendFor(scenario, mutant, upgradeFrom);
    return executorOf(setups, mutant === null ? host : { ...host, mutant }, system, yieldNow);
  },
};

/** Starts `jobs` workers. A single one is this thread. */
export async function comparisonPool(
  jobs: number,
  setups: readonly CampaignSetup[],
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  interrupt: Interrupt,
): Promise<ComparisonPool> {
  const threads =
    jobs === 1 || host.startThreads === null
      ? null
      : await startThreadPool(host.startThreads, COMPARISON_JOB, setups, { size: jobs });
  const here = executorOf(setups, host, backend, interrupt.yieldNow);
  const execute = async (task: Task, activity: string): Promise<Result> => {
    if (threads !== null) return threads.run(task, activity);
    // A short run never yields by itself, so Ctrl-C would go unnoticed.
    await host.yieldNow();
    return here(task);
  };
  return {
    size: threads?.size ?? 1,
    run: (row, seed) => execute({ row, seed }, `seed ${seed}`) as Promise<CompletedRun>,
    files: (row, failed) => execute({ row, failed }, `the report of seed ${failed}`) as Promise<FailureFiles>,
    stop: () => threads?.stop(STOP_GRACE_MS),
    close: () => threads?.close() ?? Promise.resolve(),
  };
}
