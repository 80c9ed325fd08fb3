import type { FailureFiles, SlowSeed } from '../../../reports/index.ts';
import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import { deservesFiles } from '../../run/failure-files.ts';
import { withShrunkKinds } from '../../shrink/shrink-kinds.ts';
import { SlowestSeeds } from '../campaign-page-file.ts';
import type { CampaignCourse, RunSource } from '../run-source.ts';
import { campaignThreads } from './campaign-threads.ts';
import { RepeatCheck } from './repeat-check.ts';
import { runSeeds } from './run-seeds.ts';
import { singleThreadPool } from './single-thread-pool.ts';
import type { CompletedRun, WorkerPool } from './worker-pool.ts';

/** Has threads of this machine make the runs, as many at a time as there are jobs. */
export async function runsByThreads(
  course: CampaignCourse,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<RunSource> {
  const { request, scenario, setup, seeds, tally, inputs, progress, host, interrupt, elapsed, enough } =
    course;
  const jobs = Math.max(1, Math.min(request.jobs ?? host.processors, seeds.to - seeds.from + 1));
  const pool =
    jobs === 1 || host.startThreads === null
      ? singleThreadPool(setup, host, backend, interrupt)
      : await campaignThreads(jobs, setup, host.startThreads);
  interrupt.onPress(() => {
    pool.stop();
  });
  const slowest = new SlowestSeeds();
  return {
    async count(): Promise<readonly SlowSeed[]> {
      const repeatCheck = new RepeatCheck(scenario, setup.rerun, host);
      const known = tally.runs;
      // What was resumed may be all that is wanted.
      const wanted = enough() ? { from: seeds.from, to: seeds.from - 1 } : seeds;
      try {
        await runSeeds(pool, wanted, {
          more: () => !interrupt.pressed() && (request.forMs === null || elapsed() < request.forMs),
          ready: (done) => {
            progress.update({ done: known + done, elapsedMs: elapsed(), ...tally.progress });
          },
          enough,
          take: async (run) => {
            inputs.add(run.inputs);
            await repeatCheck.take(run, pool);
            const files = await filesOf(run, course, pool);
            // Ctrl-C came before its files were written: the violation is counted now, and --resume repeats the run.
            if (files === null) course.close();
            slowest.add(run);
            tally.add({ ...run, files: files ?? {} });
            course.hashes?.push(run.result.hash);
            course.keep();
          },
        });
      } catch (error) {
        if (!(error instanceof CommandError && error.kind === 'interrupted')) throw error;
      } finally {
        progress.end();
        await pool.close();
      }
      return slowest.list();
    },
    explained: (made) => withShrunkKinds(made, scenario, request, host, interrupt),
    close: () => Promise.resolve(),
  };
}

/** The files that explain a violation; null if Ctrl-C came before that. */
async function filesOf(
  run: CompletedRun,
  { tally }: CampaignCourse,
  pool: WorkerPool,
): Promise<FailureFiles | null> {
  const { violation } = run.result;
  if (violation === null || !deservesFiles(violation, tally)) return {};
  try {
    return await pool.files(run);
  } catch (error) {
    if (error instanceof CommandError && error.kind === 'interrupted') return null;
    throw error;
  }
}
