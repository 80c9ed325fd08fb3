import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import type { RunningCampaign, RunSource } from '../run-source.ts';
import { collectResults } from './collect-results.ts';
import { withFailureFiles } from './local-failure-files.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { QueueServer } from './queue-server.ts';
import { queuedCampaign } from './queued-campaign.ts';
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
  const campaign = queuedCampaign(request, seeds, scenario, setup, host);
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
          isRefused = error instanceof QueueRefusal;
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
