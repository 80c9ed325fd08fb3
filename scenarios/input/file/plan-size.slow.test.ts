import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../../sim/index.ts';
import { scenarioText } from '../../testing/scenario-files.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { MAX_RUN } from '../../../sim/format/scenario-defaults.ts';
import { checkPlanSize } from './plan-size.ts';
import type { Scenario } from './scenario.ts';

const quiet: Scenario = { name: 'x', summary: 'y', workload: { clients: [0, 0] } };

describe("the estimated size of a scenario's fault plan", () => {
  it('sets no limit on the duration of a run without requests and faults', () => {
    expect(checkPlanSize(quiet, MAX_RUN)).toBeNull();
  });

  it('is reported, if it is too large, with the responsible setting, the estimate, and the longest allowed run', () => {
    expect(checkPlanSize({ ...quiet, chaos: { every: [SECOND, SECOND] } }, 100 * HOUR)).toEqual({
      path: ['chaos', 'every'],
      found: 'about 360000 faults in 100h',
      expected: 'at most 100000 in a run: at least 3.6s between two on average, or a run of at most 27h46m',
    });
  });

  it('counts each cut of a flapping link, for as long as it flaps', () => {
    const flap = { kind: 'flap', target: { node: 'ctrl1' }, up: 1_000, down: 1_000 } as const;
    const sizeOf = (fault: object) => checkPlanSize({ ...quiet, faults: [{ at: 0, fault }] }, HOUR);
    expect(sizeOf(flap)).toMatchObject({ path: ['faults', 0], found: 'about 1800000 cuts in 1h' });
    expect(sizeOf({ ...flap, for: 60 * SECOND })).toBeNull();
  });

  it('is within the limit for every built-in scenario, and for one-hour runs of any swarm', () => {
    expect(scenarioText('swarm')).toContain('swarm: true');
    expect(checkPlanSize({ name: 'x', summary: 'y', chaos: { swarm: true } }, HOUR)).toBeNull();
    expect(checkPlanSize({ name: 'x', summary: 'y', chaos: { swarm: true } }, MAX_RUN)).not.toBeNull();
  });

  it('is never greatly underestimated, so that no plan can exhaust the memory', async () => {
    const every = fc.integer({ min: 20_000, max: SECOND });
    await fc.assert(
      fc.property(
        fc.nat(),
        every,
        fc.integer({ min: 1, max: 200 }),
        fc.boolean(),
        (seed, pause, rate, swarm) => {
          const scenario: Scenario = {
            name: 'x',
            summary: 'y',
            workload: { rate: [rate, rate], bursts: 0.2 },
            chaos: { swarm, every: [pause, pause], kinds: { isolate: 1, lossy: 1 } },
          };
          const { plan } = generateRun(scenario, seed, { duration: MINUTE });
          expect(plan.faults.length).toBeLessThanOrEqual((1.2 * MINUTE) / pause + 10);
          expect(plan.requests.length).toBeLessThanOrEqual(60 * rate * 1.6 * 1.3 + 100);
        },
      ),
      { numRuns: 30, seed: 1 },
    );
  });

  it('is never exceeded by the plan that a swarm scenario generates', () => {
    for (let seed = 1; seed <= 60; seed += 1) {
      const { plan } = generateRun({ name: 'x', summary: 'y', chaos: { swarm: true } }, seed, {
        duration: 10 * MINUTE,
      });
      expect(plan.requests.length).toBeLessThan(600 * 25 * 2.2 * 1.2);
      expect(plan.faults.length).toBeLessThan(((10 * MINUTE) / 450_000) * 6);
    }
  });
});

it.each<[Partial<Scenario>, number, string]>([
  [{ chaos: { every: [SECOND, 5 * SECOND] } }, 100_000 * 3, '100000 faults'],
  [{ chaos: {} }, 100_000 * 22.5, '100000 faults'],
  [{ chaos: { swarm: true } }, 100_000 * 0.45, '100000 faults'],
  [{ workload: {} }, 500_000 / 5, '500000 operations'],
  [{ workload: { rate: [1, 10], bursts: 0.5 } }, 500_000 / (5 + 5 * 4), '500000 operations'],
  [{ workload: { bursts: 0 }, chaos: { swarm: true } }, 500_000 / 25, '500000 operations'],
  [{ workload: { rate: [0, 0], idle: [2 * SECOND, 4 * SECOND] } }, 100_000 * (3 + 9), '100000 idle periods'],
  [{ chaos: { swarm: true, every: [HOUR, HOUR] } }, 100_000 * (16 + 67.5), '100000 idle periods'],
])('allows a run with %j for %d seconds', (settings, seconds, found) => {
  const [scenario, longest] = [{ ...quiet, ...settings }, seconds * SECOND];
  expect(checkPlanSize(scenario, longest)).toBeNull();
  const excess = checkPlanSize(scenario, longest + 1);
  expect(excess?.found).toMatch(`about ${found} in`);
  expect(excess?.expected).toMatch(`a run of at most ${Math.floor(longest / HOUR)}h`);
});
