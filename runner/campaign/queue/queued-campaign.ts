import { createHash } from 'node:crypto';
import type { ExternalInputs } from '../../backend/external-inputs.ts';
import type { Host } from '../../host/host.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import { optionsOf } from '../record/campaign-record.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import type { CampaignSetup, SeedRange } from '../workers/worker-pool.ts';

/** The queue in which campaigns wait for workers. */
export const CAMPAIGNS = 'lockstep';

/** What a worker has to know of a campaign. */
export interface QueuedCampaign {
  /** Follows from the code, the scenario and the options: started again, it is the same campaign. */
  readonly id: string;
  /** As people call it. */
  readonly title: string;
  /** Digest of all code of Lockstep. */
  readonly code: string;
  /** What the code of a user's system has read where the campaign was started. */
  readonly inputs: ExternalInputs;
  readonly setup: CampaignSetup;
}

/** The campaign as workers are told of it. */
export function queuedCampaign(
  request: CampaignRequest,
  seeds: SeedRange,
  scenario: OpenScenario,
  setup: CampaignSetup,
  host: Host,
): QueuedCampaign {
  const code = host.programDigest;
  const identity = JSON.stringify([code, scenario.digest, optionsOf(request)]);
  return {
    id: createHash('sha256').update(identity).digest('hex').slice(0, 16),
    title: `${scenario.name}, seeds ${seeds.from}..${seeds.to}`,
    code,
    inputs: scenario.inputs(),
    setup,
  };
}

/** The queue of a campaign's own, in which its seeds are. */
export function queueOf({ id }: Pick<QueuedCampaign, 'id'>): string {
  return `${CAMPAIGNS}-${id}`;
}
