import { describe, expect, it } from 'vitest';
import { propertiesOf, readMutants } from '../../runner/backend/mutant-catalogue.ts';
import { openScenario } from '../../scenarios/runs/generate/testing/open-scenario.ts';
import { FAMILIES } from '../../scenarios/mutants/families.ts';
import { firstFailingSeed } from './testing/first-failure.ts';

const BUGS = readMutants('scenarios/mutants', FAMILIES);

describe.each([...new Set(BUGS.map((bug) => bug.scenario))])('200 seeds of %s', (name) => {
  const scenario = openScenario(name.replace(/^\.\/scenarios\/(.+)\.yaml$/, '$1'));

  it.each(BUGS.filter((bug) => bug.scenario === name))('find $id', async (bug) => {
    const seed = await firstFailingSeed(bug.id, {
      scenario,
      lastSeed: 200,
      properties: propertiesOf(bug) ?? undefined,
    });

    expect(seed).not.toBeNull();
  });
});

it('does not count a failure of a property that the search has not selected', async () => {
  const search = { scenario: openScenario('swarm'), lastSeed: 1 };

  const withAll = await firstFailingSeed('vote-twice-same-term', search);
  const withAnother = await firstFailingSeed('vote-twice-same-term', {
    ...search,
    properties: ['record-converges'],
  });

  expect({ withAll, withAnother }).toEqual({ withAll: 1, withAnother: null });
});
