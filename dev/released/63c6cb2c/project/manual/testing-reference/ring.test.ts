import * as fc from 'fast-check';
import { faultPlans, gate, seeds, worldProfiles } from 'lockstep/vitest';
import { test } from 'vitest';
import { specOf } from './run-spec.js';

/** Half of the faults last longer than a round of the token takes, half of them shorter. */
const plans = faultPlans({
  nodes: ['a', 'b', 'c'],
  span: '20s',
  timeout: '200ms',
  kinds: ['crash', 'isolate', 'pause', 'slow'],
});

test('at most one node holds the token', () => {
  gate({
    of: fc.record({ seed: seeds(), plan: plans, profile: worldProfiles({ duplicate: 0 }) }),
    spec: (drawn) => ({ ...specOf(drawn.seed), ...drawn }),
    runs: 100,
    exercise: ['one-holder'],
  });
});
