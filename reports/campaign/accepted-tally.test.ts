import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { objectiveProperties } from '../../sim/index.ts';
import { compareRows } from '../comparison/compare-rows.ts';
import { RowTally } from '../comparison/row-tally.ts';
import { formatRowWarnings } from '../comparison/row-warnings.ts';
import { passedResult, sampleProperties } from '../testing/sample.ts';
import { acceptedOf, onlyAccepted } from './accepted-tally.ts';
import { CampaignTally } from './campaign-tally.ts';
import type { CampaignState, TalliedRun } from './campaign-tally.ts';

const [OUTAGE] = objectiveProperties({ outage: 1 });
const [CRASH, MISS, LOSS] = ['no-crash | a | it throws', `${OUTAGE.id} | all | too long`, 'p | a | lost'];
const FAILURES = [CRASH, MISS, LOSS];
const frame = { scenario: 'any', from: 1, to: null, properties: sampleProperties, required: [] };

function runWith(met: readonly string[], seed: number): TalliedRun {
  const accepted = FAILURES.map((failure) => ({
    failure,
    reason: 'known',
    ...(met.includes(failure) && {
      first: { atMicros: 1, message: '', ...(failure === CRASH && { endsRun: true }) },
    }),
  }));
  const held = { id: OUTAGE.id, requirements: [], kind: 'always', status: 'held', exercised: 1 };
  const result = { ...passedResult, properties: [...passedResult.properties, held], accepted };
  return { seed, result, observations: new Map(), faults: 0, skipped: 0, files: {} };
}

function storedState(runs: readonly TalliedRun[]): CampaignState {
  const tally = new CampaignTally(frame);
  for (const run of runs) tally.add(run);
  return JSON.parse(JSON.stringify(tally.state())) as CampaignState;
}

it('counts the runs of each accepted failure, wherever a campaign is resumed or merged', async () => {
  await fc.assert(
    fc.property(fc.array(fc.subarray(FAILURES), { minLength: 1 }), fc.nat(10), (seeds, cut) => {
      const runs = seeds.map((met, at) => runWith(met, at + 1));
      const tally = CampaignTally.from(frame, storedState(runs.slice(0, cut)));
      tally.append(storedState(runs.slice(cut)), [], (failure) => failure);
      const seedsWith = (failure: string) =>
        seeds.flatMap((met, at) => (met.includes(failure) ? [at + 1] : []));
      expect(tally.summary(0).accepted).toEqual({
        runs: seeds.filter((met) => met.length > 0).length,
        endedRuns: seedsWith(CRASH).length,
        failures: FAILURES.map((failure) => ({
          failure,
          reason: 'known',
          runs: seedsWith(failure).length,
          firstSeed: seedsWith(failure)[0],
        })),
      });
    }),
    { seed: 1, numRuns: 50 },
  );
});

it.each([
  [LOSS, 'passed'],
  [MISS, 'incomplete'],
])('a compared value with the accepted failure "%s" has a warning, and is %s', (failure, verdict) => {
  const advice = { errors: [], warnings: [], measures: [] };
  const row = new RowTally(
    { values: ['1'], adjusted: [], advice, rerun: [] },
    { ...frame, properties: [OUTAGE] },
  );
  row.add(runWith([], 1));
  row.add(runWith([failure], 2));
  const comparison = compareRows(
    [row],
    { scenario: 'any', keys: ['key'], seeds: { from: 1, to: 2 }, realMs: 1 },
    false,
  );
  expect(comparison.rows[0].verdict).toBe(verdict);
  expect(formatRowWarnings(comparison)).toEqual([
    `all values: the accepted failure "${failure}" occurs (seed 2)`,
  ]);
});

it.each([
  ['p', 'always', false],
  ['p', 'eventually', false],
  ['requests-delivered', 'sometimes', true],
  ['no-crash', 'always', true],
])('if only %s (%s) holds beside an accepted failure, the run is vacuous: %s', (id, kind, isVacuous) => {
  const reasons = onlyAccepted(acceptedOf(runWith([LOSS], 1).result), [{ id, kind, status: 'held' }]);
  expect(reasons.length > 0).toBe(isVacuous);
});
