import { describe, expect, it } from 'vitest';
import { SECOND, Shrinker } from '../../sim/index.ts';
import type { Violation } from '../../sim/index.ts';
import type { Scenario } from '../file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import { costOf, keyOf } from './candidate.ts';
import type { Candidate } from './candidate.ts';
import { faultsOf, smallRuns } from './small-runs.ts';

const failure: Violation = {
  property: 'log-matching',
  atMicros: 200 * SECOND,
  event: 9,
  node: 'ctrl4',
  others: [],
  message: 'Logs differ.',
  expected: 'one entry',
  seen: 'two',
};

const long: Scenario = {
  name: 'long',
  summary: 'Five faults in a long run.',
  system: 'controllers',
  cluster: { nodes: [5, 5], spares: [1, 1] },
  workload: { clients: [1, 1], rate: [0, 0] },
  duration: [200 * SECOND, 200 * SECOND],
  recovery: 0,
  faults: [
    { at: 20 * SECOND, fault: { kind: 'start', node: 'ctrl6' } },
    { at: 30 * SECOND, operator: { kind: 'join', node: 'ctrl6' }, by: 'client1' },
    { at: 80 * SECOND, fault: { kind: 'pause', node: 'ctrl4', for: 3 * SECOND } },
    { at: 120 * SECOND, fault: { kind: 'crash', node: 'ctrl6', for: 5 * SECOND } },
    { at: 170 * SECOND, fault: { kind: 'cut', link: { from: 'ctrl1', to: 'ctrl5' }, for: 9 * SECOND } },
    { at: 190 * SECOND, fault: { kind: 'isolate', node: 'ctrl2', for: 20 * SECOND } },
  ],
  requests: [{ at: 189 * SECOND, client: 'client1', operation: { kind: 'operation', op: 'get', key: 0 } }],
};

const BUDGET = 50_000;

function search(fails: (candidate: Candidate) => boolean): { best: Scenario; tried: Candidate[] } {
  const original = { candidate: { scenario: long, seed: 1 }, failure };
  const shrinker = new Shrinker(
    original,
    smallRuns(original, () => BUDGET),
    keyOf,
  );
  const tried: Candidate[] = [];
  for (let { next } = shrinker; next !== null; next = shrinker.next) {
    tried.push(next);
    shrinker.tell(fails(next) ? failure : null);
  }
  return { best: shrinker.best.candidate.scenario, tried };
}

describe('the very small runs that the shrinker draws from a failing run', () => {
  const { best, tried } = search(() => false);

  it('have at most two faults and four voters, and skip nothing in their plan', () => {
    for (const { scenario, seed } of tried) {
      const { plan, voters } = generateRun(scenario, seed);
      expect(plan.faults.length).toBeLessThanOrEqual(2);
      expect(voters).toBeLessThanOrEqual(4);
      expect(plan.skipped).toBeUndefined();
    }
  });

  it('are drawn deterministically, and only until their budget is used up', () => {
    expect(best).toBe(long);
    expect(tried.length).toBeGreaterThan(100);
    const costs = tried.slice(0, -1).map(({ scenario }) => costOf(scenario));
    expect(costs.reduce((sum, cost) => sum + cost)).toBeLessThan(BUDGET);
    expect(search(() => false).tried).toEqual(tried);
  });

  it('reproduce a failure that needs an early fault on the leader, which only one seed in three provides', () => {
    const { best: found } = search(({ scenario, seed }) => {
      const pauses = faultsOf(scenario).some(
        ({ fault }) => fault.kind === 'pause' && fault.node === '@leader',
      );
      return pauses && Number(seed) % 3 === 0;
    });
    expect(faultsOf(found).map(({ fault }) => fault)).toMatchObject([{ kind: 'pause', node: '@leader' }]);
    expect(found.duration?.[1]).toBeLessThan(100 * SECOND);
  });

  it('keep a spare that is started, with the request that joins it', () => {
    const { best: found } = search(({ scenario: { cluster, faults = [] } }) => {
      return cluster?.spares !== undefined && faults.some((action) => 'operator' in action);
    });
    expect(found.faults).toMatchObject([{ fault: { kind: 'start' } }, { operator: { kind: 'join' } }]);
  });
});
