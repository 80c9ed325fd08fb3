import { describe } from 'vitest';
import { gate } from './gate.ts';

/**
 * The number of seeds for each scenario. They are few, because the campaigns of `.ci/run` run more of them,
 * faster. `LOCKSTEP_GATE_RUNS` and `LOCKSTEP_GATE_SEED` select more or different seeds.
 */
const GATES: readonly (readonly [scenario: string, runs: number])[] = [
  ['swarm', 2],
  ['membership', 2],
  ['one-way', 2],
  ['status-convergence', 1],
  ['dynamic-membership', 1],
];

describe('nothing is violated', () => {
  for (const [scenario, runs] of GATES) gate(`in ${scenario}`, scenario, { runs, exercise: [] });
});
