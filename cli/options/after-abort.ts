import { supervision } from '../../platform/watchdog/aborts.ts';
import type { CampaignRequest } from '../../runner/backend/run-request.ts';
import type { CampaignCommand, RunCommand } from './command-request.ts';

/**
 * After V8 has aborted the command, narrows its request to the seeds that were running, on one thread. Nothing is shrunk,
 * because each variant of the run would abort again.
 */
export function afterAbort(request: RunCommand | CampaignCommand): RunCommand | CampaignCommand {
  if (supervision?.aborted === undefined) return request;
  const plain = { jobs: 1, shrinkMs: 0, keeps: false };
  if (request.command === 'run') return { ...request, ...plain };
  // A shard must not be stored as if all its seeds had run.
  const { shard: _shard, ...campaign } = request;
  const seeds = supervision.aborted.seeds.map(Number);
  const range: Pick<CampaignRequest, 'from' | 'to'> =
    seeds.length === 0
      ? { from: request.from, to: request.from }
      : { from: Math.min(...seeds), to: Math.max(...seeds) };
  return { ...campaign, ...plain, ...range, forMs: null, resume: false, untilReached: false };
}
