import { expect, it } from 'vitest';
import { openScenario } from '../../scenarios/runs/generate/testing/open-scenario.ts';
import { CHAOS_BUGS } from '../bench/chaos-bugs.ts';
import { firstFailingSeed } from './testing/first-failure.ts';

const scenario = openScenario('chaos');

it.each(CHAOS_BUGS)('60 default seeds find %s', async (bug) => {
  const seed = await firstFailingSeed(bug, { scenario, lastSeed: 60 });

  expect(seed).not.toBeNull();
});
