import { it } from 'vitest';
import { documentedProperties, gate } from '../../../gates/index.ts';

// fast-check draws and shrinks the features and further faults. LOCKSTEP_GATE_RUNS and LOCKSTEP_GATE_SEED try more runs,
// and others. It is not quick, but the README promises it in `npm test`: do not give it the suffix of slow tests.

it('single leader, status convergence, leaderless warning and join validation hold', { timeout: 0 }, () => {
  gate(documentedProperties());
});
