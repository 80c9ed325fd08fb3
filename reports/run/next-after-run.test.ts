import { expect, it } from 'vitest';
import { passedReport } from '../testing/sample.ts';
import { nextAfterRun } from './next-after-run.ts';

it.each([
  [1, 20, {}, [], 'npm run sim -- --seeds 1..200'],
  [0, 19, {}, { test: 'vitest' }, 'LOCKSTEP_GATE_SEED=1 LOCKSTEP_GATE_RUNS=200 vitest'],
  [0, 20, {}, [], 'npm run sim -- --seed 42 --report'],
  [0, 20, { page: 'a.html' }, [], undefined],
  [0, 20, {}, { test: 'vitest' }, undefined],
])(
  'suggests after %i successes in %i requests, with the files %j, for %j: %s',
  (succeeded, tried, files, rerun, command) => {
    const attempts = [
      {
        kind: 'requests',
        tried,
        succeeded,
        failures: [{ reason: '500', first: '', times: tried - succeeded }],
      },
    ] as const;
    expect(nextAfterRun({ ...passedReport, attempts, files }, rerun)).toBe(command);
  },
);
