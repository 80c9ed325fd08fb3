import { expect, it } from 'vitest';
import { openScenario } from '../../scenarios/generate/testing/open-scenario.ts';
import { CHAOS_BUGS } from '../bench/chaos-bugs.ts';
import { firstFailingSeed } from './testing/first-failure.ts';

const scenario = openScenario('chaos');

const SEEDS = 60;

/** The number of seeds for a bug that needs more. Few runs ask a replaced member for the vote of its earlier disk. */
const MORE_SEEDS = new Map([['vote-asked-of-lost-disk', 74]]);

it.each(CHAOS_BUGS)('default seeds find %s', async (bug) => {
  const seed = await firstFailingSeed(bug, { scenario, lastSeed: MORE_SEEDS.get(bug) ?? SEEDS });

  expect(seed).not.toBeNull();
});
