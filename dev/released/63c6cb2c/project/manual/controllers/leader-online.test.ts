import * as fc from 'fast-check';
import { SECOND } from 'lockstep';
import { faultPlans, gate, seeds } from 'lockstep/vitest';
import { test } from 'vitest';
import cluster from './leader-online.js';

const duration = 40 * SECOND;
const plans = faultPlans({
  nodes: ['ctrl1', 'ctrl2', 'ctrl3'],
  favourites: ['@leader'],
  kinds: ['isolate', 'partition', 'crash'],
  span: duration,
  timeout: 5 * SECOND,
});

test('no controller lists its leader as offline', { timeout: 0 }, () => {
  gate({
    of: fc.record({ seed: seeds(), plan: plans }),
    spec: ({ seed, plan }) => cluster.specOf({ seed, plan, nodes: 3, duration }),
    runs: 20,
    shrinkRuns: 100,
  });
});
