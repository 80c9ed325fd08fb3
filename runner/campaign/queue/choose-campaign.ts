import type { QueueServer } from './queue-server.ts';
import { queueOf } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';

/**
 * Returns the first campaign that has waiting jobs, or else one whose remaining jobs have all been taken. Their workers
 * may have died, which only a worker of that campaign can notice. Among those, it prefers the one after `lastId`, so
 * that each gets its turn. Returns null if no campaign has unfinished work.
 */
export async function chooseCampaign(
  campaigns: readonly QueuedCampaign[],
  server: QueueServer,
  lastId?: string,
): Promise<QueuedCampaign | null> {
  const taken: QueuedCampaign[] = [];
  for (const campaign of campaigns) {
    const queue = server.queue(queueOf(campaign));
    try {
      const { active = 0, ...others } = await queue.getJobCounts('waiting', 'prioritized', 'active');
      if (Object.values(others).some((jobs) => jobs > 0)) return campaign;
      if (active > 0) taken.push(campaign);
    } finally {
      await server.release(queue);
    }
  }
  return taken[taken.findIndex(({ id }) => id === lastId) + 1] ?? taken[0] ?? null;
}
