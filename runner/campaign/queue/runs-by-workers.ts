import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import type { CampaignCourse, RunSource } from '../run-source.ts';
import { addUp } from './add-up.ts';
import { withFailureFiles } from './failure-files-here.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { QueueServer } from './queue-server.ts';
import { queuedCampaign } from './queued-campaign.ts';
import { SharedSeeds } from './shared-seeds.ts';
import { SharedShrinking } from './shared-shrinking.ts';
import { briefly, untilPressed } from './until-pressed.ts';

/** Has workers on any number of machines make the runs, and adds up what comes back. */
export async function runsByWorkers(
  course: CampaignCourse,
  queue: QueueAddress,
  backend: SimulationBackend,
): Promise<RunSource> {
  const { request, scenario, setup, tally, host, interrupt } = course;
  const seeds = { from: request.from, to: course.seeds.to };
  const say = (line: string): void => host.progress.status(line);
  const server = await QueueServer.connect(queue, say);
  const campaign = queuedCampaign(request, seeds, scenario, setup, host);
  const shared = new SharedSeeds(server, campaign, seeds, course.seeds.from);
  const shrinking = new SharedShrinking(server, campaign, {
    ...{ scenario, request, host, backend, interrupt, say },
  });
  const patiently = untilPressed(interrupt);
  const total = seeds.to - seeds.from + 1;
  return {
    count: () => addUp(course, { server, shared, shrinking, patiently, say, total }),
    async explained(made) {
      if (tally.runs < total) return made;
      const withFiles = await withFailureFiles(made, setup, host, backend, interrupt);
      return shrinking.shrunk(withFiles, patiently);
    },
    // What workers have made of a campaign that was stopped stays in the queue: the same command goes on from there.
    async close() {
      await briefly(() => (tally.runs < total && interrupt.pressed() ? shared.withdraw() : shared.remove()));
      await server.close();
    },
  };
}
