import type { Violation } from '../../sim/index.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import { passedResult, sampleProperties, sampleViolation, violatedResult } from './sample.ts';

/**
 * A campaign from seed 1, with a character for each run. A dot is a pass, and each letter is one kind of failure. A
 * capital letter violates the property `other`, which the sample does not list.
 */
export function sampleCampaign(runs: string, required: readonly string[] = []): CampaignSummary {
  const tally = new CampaignTally({
    scenario: 'chaos',
    from: 1,
    to: runs.length,
    properties: sampleProperties,
    required,
  });
  for (const [at, kind] of runs.split('').entries()) {
    const violation: Violation = {
      ...sampleViolation,
      message: `Bug ${kind}.`,
      ...(kind < 'a' && { property: 'other' }),
    };
    const result = kind === '.' ? passedResult : { ...violatedResult, violation };
    tally.add({ seed: at + 1, result, observations: new Map(), faults: 3, skipped: 0, files: {} });
  }
  return tally.summary(5_000);
}
