import { describe } from 'vitest';
import { gate } from './gate.ts';

/**
 * How many seeds of each. These are few, because the campaigns of `.ci/run` make more runs of each scenario, and quicker;
 * with `LOCKSTEP_GATE_RUNS` and `LOCKSTEP_GATE_SEED` they are as many, and as fresh, as one likes.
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
