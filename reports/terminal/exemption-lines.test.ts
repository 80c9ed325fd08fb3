import { expect, it } from 'vitest';
import type { ExcusedChecks } from '../../sim/index.ts';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import { passedResult, sampleProperties } from '../testing/sample.ts';
import { campaignSummary, verboseCampaignSummary } from './campaign-summary.ts';
import { plainPaint } from './paint.ts';

const EARLY: ExcusedChecks = { effect: 'exempt', cause: 'at dawn', checks: 2 };
const LATE: ExcusedChecks = { effect: 'exempt', cause: 'at dusk', checks: 1 };
const OPEN: ExcusedChecks = { effect: 'undecided', cause: 'at noon', checks: 1 };

const [first = expect.unreachable(), ...others] = passedResult.properties;
const tally = new CampaignTally({
  scenario: 'chaos',
  from: 1,
  to: 3,
  properties: sampleProperties,
  required: [],
});
for (const [index, excused] of [[OPEN], [EARLY], [LATE, EARLY]].entries()) {
  const result = { ...passedResult, properties: [{ ...first, excused }, ...others] };
  tally.add({
    seed: index + 1,
    result,
    observations: new Map(),
    faults: 0,
    skipped: 0,
    counts: {},
    files: {},
  });
}
const summary = tally.summary(1_000);
const withSeeds = (lines: readonly string[]) => lines.filter((line) => line.includes('first in seed'));

it('names the first seed of each exemption with --verbose', () => {
  expect(withSeeds(verboseCampaignSummary(summary, [], plainPaint))).toEqual([
    `  exempt     ${first.id}: 4 checks at dawn, first in seed 2`,
    `             ${first.id}: 1 check at dusk, first in seed 3`,
  ]);
});

it('leaves these seeds out of the ordinary summary', () => {
  expect(withSeeds(campaignSummary(summary, [], plainPaint))).toEqual([]);
});
