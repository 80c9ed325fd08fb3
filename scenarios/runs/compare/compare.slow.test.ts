import { describe, expect, it } from 'vitest';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { compareInSlices } from './compare.ts';
import { comparisonTable } from '../../../cli/compare/comparison-table.ts';
import { DETECTION_VARIANTS } from './detection-variants.ts';
import { SECOND, atOnce } from '../../../sim/index.ts';

describe('the comparison of adaptive failure detection with a fixed 15 s timeout (S1.6)', () => {
  it('formats its results as a Markdown table', () => {
    const convergence = { n: 1_234, min: 0, p50: 590, p99: 2_113, max: 2_315, mean: 700 };
    const table = comparisonTable([
      { name: 'as built', convergence, late: 0, right: 1_000, observed: 1_000 },
      {
        name: 'fixed 15 s',
        convergence: { ...convergence, max: 14_806 },
        late: 207,
        right: 959,
        observed: 1_000,
      },
      { name: 'nothing', convergence: null, late: 0, right: 0, observed: 0 },
    ]);
    expect(table).toEqual([
      '|            | n     | p50    | p99    | max    | later than 3 s | correct, of all observations |',
      '| ---------- | ----- | ------ | ------ | ------ | -------------- | ---------------------------- |',
      '| as built   | 1,234 | 590 ms | 2.11 s | 2.31 s | 0              | 100 % of 1,000               |',
      '| fixed 15 s | 1,234 | 590 ms | 2.11 s | 14.8 s | 207            | 95.90 % of 1,000             |',
      '| nothing    | 0     | –      | –      | –      | –              | –                            |',
    ]);
  });

  it('shows on the same runs that statuses converge in time with the adaptive timeout, and take up to 15 s with the fixed one', () => {
    const { chaos: _drawn, ...calm } = openScenario('status-convergence');
    const faults = [
      { at: 20 * SECOND, fault: { kind: 'crash', node: '@follower', for: 20 * SECOND } },
      { at: 50 * SECOND, fault: { kind: 'isolate', node: '@leader', for: 20 * SECOND } },
    ] as const;
    const scenario = { ...calm, faults, duration: [80 * SECOND, 80 * SECOND] as const };
    let runs = 0;
    const [built, old] = atOnce(compareInSlices(scenario, [1], DETECTION_VARIANTS, () => (runs += 1)));
    expect(runs).toBe(2);
    expect(built?.convergence?.max).toBeLessThanOrEqual(3_000);
    expect(built?.late).toBe(0);
    expect(built?.right).toEqual(built?.observed);
    expect(old?.late).toBeGreaterThan(0);
    expect(old?.convergence?.max).toBeGreaterThan(3_000);
    expect(old?.right).toBeLessThan(old?.observed ?? 0);
  }, 60_000);
});
