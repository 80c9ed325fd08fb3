import { describe, it } from 'vitest';
import { documentedProperties, gate } from '../../../gates/index.ts';

// fast-check generates and shrinks the faults and the operator's requests. LOCKSTEP_GATE_RUNS and LOCKSTEP_GATE_SEED try
// more plans, and others. It is not quick, but the README promises it in `npm test`: do not give it the suffix of slow tests.

describe('single leader, status convergence, leaderless warning and join validation', () => {
  it.each([3, 4, 5])('hold with %i voters under fault plans that fast-check generates', (nodes) => {
    gate(documentedProperties({ nodes }));
  });
});
