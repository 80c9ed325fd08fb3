import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FailureFiles, SlowSeed } from '../../../reports/index.ts';
import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import { withCampaignCommand } from '../../run/execute.ts';
import { deservesFiles } from '../../run/failure-files.ts';
import { isToBeShrunk } from '../../shrink/shrink-failure.ts';
import { withShrunkKinds } from '../../shrink/shrink-kinds.ts';
import { SlowestSeeds } from '../campaign-page-file.ts';
import type { RunningCampaign, RunSource } from '../run-source.ts';
import { campaignThreads } from './campaign-threads.ts';
import { RepeatCheck } from './repeat-check.ts';
import { runSeeds } from './run-seeds.ts';
import { singleThreadPool } from './single-thread-pool.ts';
import type { CompletedRun, WorkerPool } from './worker-pool.ts';

/** Returns a run source that executes the runs in local threads, one for each job. */
export async function runsByThreads(
  course: RunningCampaign,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<RunSource> {
  const { request, scenario, setup, seeds, tally, inputs, progress, host, interrupt, elapsed, isSatisfied } =
    course;
  const jobs = Math.max(1, Math.min(request.jobs ?? host.processors, seeds.to - seeds.from + 1));
  const pool =
    jobs === 1 || host.startThreads === null
      ? singleThreadPool(setup, host, backend, interrupt)
      : await campaignThreads(jobs, setup, host.startThreads);
  interrupt.onPress(() => pool.stop());
  const slowest = new SlowestSeeds();
  /** The first failure, if its report is brief because a shrunk run is expected to take its place in the summary. */
  let postponed: CompletedRun | undefined;
  return {
    async count(): Promise<readonly SlowSeed[]> {
      const repeatCheck = new RepeatCheck(scenario, setup.rerun, host);
      // A resumed campaign may already meet its stop condition.
      const wanted = isSatisfied() ? { from: seeds.from, to: seeds.from - 1 } : seeds;
      try {
        await runSeeds(pool, wanted, {
          more: () => !interrupt.pressed() && (request.forMs === null || elapsed() < request.forMs),
          enough: isSatisfied,
          take: async (run) => {
            inputs.add(run.inputs);
            course.noteRun(run);
            await repeatCheck.take(run, pool);
            if (tally.failures === 0 && run.result.violation !== null && isToBeShrunk(request, scenario))
              postponed = run;
            const files = await filesOf(run, course, pool, run === postponed).catch((error: unknown) => {
              // The failure must not be lost with its files.
              if (error instanceof CommandError && error.kind === 'output') tally.add({ ...run, files: {} });
              throw error;
            });
            // Ctrl-C came before its files were written: the violation is counted now, and --resume repeats the run.
            if (files === null) course.close();
            slowest.add(run);
            tally.add({ ...run, files: files ?? {} });
            if (run.reached !== undefined) course.pointTally?.add(run.reached);
            course.hashes?.push(run.result.hash);
            course.saveIfDue();
            progress.update({ done: tally.runs, elapsedMs: elapsed(), ...tally.progress });
          },
        });
      } catch (error) {
        if (!(error instanceof CommandError && error.kind === 'interrupted'))
          throw withCampaignCommand(error, seeds.from, request.from + tally.runs, setup.rerun);
      } finally {
        progress.end();
        await pool.close();
      }
      return slowest.list();
    },
    async explainFailures(counted) {
      const summary = await withShrunkKinds(counted, scenario, request, host, interrupt);
      const [first, ...others] = summary.failures;
      const isShown = summary.failures.every(({ shrunk }) => shrunk === undefined) && !interrupt.pressed();
      if (!isShown || first === undefined || postponed === undefined) return summary;
      // These brief files are no earlier run's, which would be set aside.
      for (const path of [first.files.trace, first.files.report, first.files.page])
        if (path !== undefined) rmSync(resolve(host.directory, path), { force: true });
      const own = singleThreadPool(setup, host, backend, interrupt);
      const { chain = first.chain, ...files } = (await unlessInterrupted(own.files(postponed))) ?? {};
      return { ...summary, failures: [{ ...first, files, ...(chain && { chain }) }, ...others] };
    },
    close: () => Promise.resolve(),
  };
}

/**
 * Writes the files that explain a run's violation, and returns their paths. Only the first failure, which the summary
 * shows, has a chain, and is analysed in full unless that `isPostponed`. Returns null if Ctrl-C came first.
 */
async function filesOf(
  run: CompletedRun,
  { tally, request }: RunningCampaign,
  pool: WorkerPool,
  isPostponed: boolean,
): Promise<FailureFiles | null> {
  const { violation } = run.result;
  if (violation === null || !deservesFiles(violation, tally.failed)) return {};
  const isShown = tally.failures === 0;
  if (!isShown && request.namesOneFailure === true) return {};
  const written = await unlessInterrupted(pool.files(run, !isShown || isPostponed));
  if (written === null || isShown) return written;
  const { chain: _, ...files } = written;
  return files;
}

async function unlessInterrupted(files: Promise<FailureFiles>): Promise<FailureFiles | null> {
  try {
    return await files;
  } catch (error) {
    if (error instanceof CommandError && error.kind === 'interrupted') return null;
    throw error;
  }
}
