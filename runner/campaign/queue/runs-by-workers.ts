import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import type { RunningCampaign, RunSource } from '../run-source.ts';
import { runQuietly, sampleOf } from '../sample-run.ts';
import type { SampleRun } from '../sample-run.ts';
import { RepeatCheck } from '../workers/repeat-check.ts';
import { collectResults } from './collect-results.ts';
import { withFailureFiles } from './local-failure-files.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { QueueServer } from './queue-server.ts';
import { withCampaignCommand } from '../../run/execute.ts';
import { queuedCampaign } from './queued-campaign.ts';
import { NoWorkerError } from './queue-progress.ts';
import { SharedSeeds } from './shared-seeds.ts';
import { SharedShrinking } from './shared-shrinking.ts';
import { withCleanupTimeout, untilPressed } from './until-pressed.ts';
import { QueueRefusal } from './server-errors.ts';

/**
 * Returns a run source that distributes the seeds to workers on other machines through a queue, and merges
 * their results.
 */
export async function runsByWorkers(
  course: RunningCampaign,
  queue: QueueAddress,
  backend: SimulationBackend,
): Promise<RunSource> {
  const { request, scenario, setup, tally, host, interrupt } = course;
  const seeds = { from: request.from, to: course.seeds.to };
  const log = (line: string): void => host.progress.status(line);
  const untilInterrupt = untilPressed(interrupt);
  const server = await untilInterrupt(() => QueueServer.connect(queue, log));
  if (server === null)
    throw new CommandError('interrupted', `interrupted while connecting to ${queue.shown}`);
  const sample = await announcedSample(course).catch(async (error: unknown) => {
    await server.close();
    throw error;
  });
  const campaign = queuedCampaign(course, seeds, sample);
  const shared = new SharedSeeds(server, campaign, seeds, course.seeds.from);
  const shrinking = new SharedShrinking(server, campaign, {
    scenario,
    request,
    host,
    backend,
    interrupt,
    log,
  });
  const total = seeds.to - seeds.from + 1;
  let isRefused = false;
  return {
    count: () =>
      collectResults(course, { server, shared, shrinking, untilInterrupt, log, total }).catch(
        (error: unknown) => {
          isRefused = error instanceof QueueRefusal || error instanceof NoWorkerError;
          throw error;
        },
      ),
    async explainFailures(counted) {
      if (tally.runs < total) return counted;
      const withFiles = await withFailureFiles(counted, setup, host, backend, interrupt);
      return shrinking.shrunk(withFiles, untilInterrupt);
    },
    // The results of an interrupted or refused campaign stay in the queue, so that the same command resumes from there.
    async close() {
      await withCleanupTimeout(() =>
        isRefused || (tally.runs < total && interrupt.pressed()) ? shared.withdraw() : shared.remove(),
      );
      await server.close();
    },
  };
}

/** Runs the campaign's first seed for the workers to reproduce. No worker could if the system is not deterministic. */
async function announcedSample(course: RunningCampaign): Promise<SampleRun> {
  const { request, scenario, setup, host, here } = course;
  const seed = request.shard?.from ?? request.from;
  const run = await runQuietly(seed, here);
  if (run === null) throw new CommandError('interrupted', `interrupted in the run of seed ${seed}`);
  if (scenario.hasInputs)
    await new RepeatCheck(scenario, setup.rerun, host)
      .take(run, { ...here, size: 1 })
      .catch((error: unknown) => {
        throw withCampaignCommand(error, seed, seed, setup.rerun);
      });
  course.noteRun(run);
  return sampleOf(run);
}
