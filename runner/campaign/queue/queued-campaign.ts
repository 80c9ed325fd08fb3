import { createHash } from 'node:crypto';
import { optionsOf } from '../record/campaign-record.ts';
import type { RunningCampaign } from '../run-source.ts';
import type { SampleRun } from '../sample-run.ts';
import type { CampaignSetup, SeedRange } from '../workers/worker-pool.ts';
import type { ExternalInputs } from '../../../platform/external-inputs.ts';

/** The queue in which campaigns wait for workers. */
export const CAMPAIGNS = 'lockstep';

/** The description of a campaign that workers receive through the queue. */
export interface QueuedCampaign {
  /**
   * An id derived from the code, the scenario, the inputs that it has read so far, the sample and the options. A restarted
   * campaign has the same id, and so takes the results of its earlier attempt.
   */
  readonly id: string;
  /** The campaign's name for messages. */
  readonly title: string;
  /** Digest of all code of Lockstep. */
  readonly code: string;
  /** The known bug that is bundled into that code, if any. */
  readonly bundledMutant?: string;
  /** The external inputs that the user's system read on the machine that started the campaign. */
  readonly inputs: ExternalInputs;
  /** The run that a worker must reproduce before it joins. */
  readonly sample: SampleRun;
  readonly setup: CampaignSetup;
}

/** Builds the description of a campaign for its workers. */
export function queuedCampaign(
  { request, scenario, setup, host }: Pick<RunningCampaign, 'request' | 'scenario' | 'setup' | 'host'>,
  seeds: SeedRange,
  sample: SampleRun,
): QueuedCampaign {
  const code = host.programDigest;
  const inputs = scenario.inputs();
  const identity = JSON.stringify([code, scenario.digest, inputs, sample, optionsOf(request)]);
  return {
    id: createHash('sha256').update(identity).digest('hex').slice(0, 16),
    title: `${scenario.name}, seeds ${seeds.from}..${seeds.to}`,
    code,
    ...(host.mutant !== null && { bundledMutant: host.mutant }),
    inputs,
    sample,
    setup,
  };
}

/** Returns the name of the queue that holds a campaign's seed ranges. */
export function queueOf({ id }: Pick<QueuedCampaign, 'id'>): string {
  return `${CAMPAIGNS}-${id}`;
}
