import { describe, expect, it } from 'vitest';
import { SECOND, Shrinker } from '../../../sim/index.ts';
import type { Violation } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { farFewerSettings, simplerSettings } from './simpler-settings.ts';
import { faultsOf, keyOf, tryScenarios } from './candidate.ts';
import type { Candidate, RunPass } from './candidate.ts';
import { withMembers } from './fewer-nodes.ts';
import { lastActions, lastFaults, removeTime, truncateAtFailure } from './times.ts';
import { lessWork } from './less-work.ts';
import { sameFailure } from './shrink-run.ts';
import { drawnBy } from './testing/drawn-by.ts';

const violation: Violation = {
  property: 'log-matching',
  atMicros: 20 * SECOND,
  event: 9,
  node: 'ctrl3',
  others: [],
  message: 'ctrl3 and ctrl1 differ at 7.',
  expected: 'one entry',
  seen: 'two',
};

const story: Scenario = {
  name: 'x',
  summary: 'y',
  cluster: {
    nodes: [3, 3],
    spares: [1, 1],
    preferredLeaders: [3, 3],
    config: { discovery: { bootstrapExpect: [3, 3] } },
    perNode: { ctrl3: { raft: { maxPending: [5, 5] } } },
  },
  workload: { clients: [2, 2] },
  duration: [60 * SECOND, 60 * SECOND],
  recovery: 30 * SECOND,
  faults: [
    { at: 10 * SECOND, fault: { kind: 'crash', node: 'ctrl1', for: 8 * SECOND } },
    { at: 15 * SECOND, fault: { kind: 'pause', node: 'ctrl3', for: SECOND } },
    { at: 16 * SECOND, operator: { kind: 'remove', node: 'ctrl4' }, by: 'client2' },
  ],
  requests: [
    { at: 11 * SECOND, client: 'client1', operation: { kind: 'operation', op: 'get', key: 0 } },
    { at: 12 * SECOND, client: 'client2', operation: { kind: 'operation', op: 'get', key: 1 } },
  ],
};

/**
 * Runs a pass on the scenario, in which a candidate fails at the same time if `fails` accepts it. Returns the
 * result and all tried candidates.
 */
function driven(
  pass: RunPass,
  fails: (scenario: Scenario) => boolean,
): { best: Scenario; tried: Scenario[] } {
  const tried: Scenario[] = [];
  const shrinker = new Shrinker({ candidate: { scenario: story, seed: 1 }, failure: violation }, pass, keyOf);
  for (let { next } = shrinker; next !== null; next = shrinker.next) {
    tried.push(next.scenario);
    shrinker.tell(fails(next.scenario) ? violation : null);
  }
  return { best: shrinker.best.candidate.scenario, tried };
}

describe('the members that remain after shrinking', () => {
  it('are renumbered in faults and in their own settings', () => {
    const { cluster, faults } = withMembers(story, [2, 3]);
    expect(cluster?.perNode).toEqual({ ctrl1: { raft: { maxPending: [5, 5] } } });
    expect(faults).toEqual([
      { at: 15 * SECOND, fault: { kind: 'pause', node: 'ctrl1', for: SECOND } },
      { at: 16 * SECOND, operator: { kind: 'remove', node: 'ctrl2' }, by: 'client2' },
    ]);
  });

  it('keep their roles as voters and spares, and cap bootstrapExpect and preferredLeaders', () => {
    const { cluster } = withMembers(story, [0, 2, 3]);
    expect(cluster).toMatchObject({ nodes: [2, 2], spares: [1, 1], preferredLeaders: [2, 2] });
    expect(cluster?.config?.discovery?.bootstrapExpect).toEqual([2, 2]);
    expect(withMembers(story, [0, 1, 2]).cluster?.spares).toBeUndefined();
  });
});

describe('the clients that remain after shrinking', () => {
  it('are renumbered, and the operator sends the membership requests of the clients that were dropped', () => {
    const keepsSecond = ({ requests = [] }: Scenario): boolean =>
      requests.some(({ operation }) => operation.op === 'get' && operation.key === 1);
    const second = driven(lessWork, keepsSecond).best;
    expect(second.requests?.map(({ client }) => client)).toEqual(['client1']);
    expect(second.faults?.[2]).toMatchObject({ by: 'client1' });
    expect(second.workload?.clients).toEqual([1, 1]);
    const none = driven(lessWork, () => true).best;
    expect(none.workload?.clients).toEqual([0, 0]);
    expect(none.faults?.[2]).toMatchObject({ by: 'operator' });
  });
});

describe('shrinking time', () => {
  it('moves later items earlier, and shortens the faults that span the removed time', () => {
    const { faults, requests, duration } = removeTime(story, 11 * SECOND, 3 * SECOND);
    expect(faults?.[0]).toMatchObject({ at: 10 * SECOND, fault: { for: 5 * SECOND } });
    expect(faults?.[1]).toMatchObject({ at: 12 * SECOND, fault: { for: SECOND } });
    expect(requests?.map(({ at }) => at)).toEqual([11 * SECOND, 11 * SECOND]);
    expect(duration).toEqual([57 * SECOND, 57 * SECOND]);
  });

  it('ends the run right after the violation, without a recovery or later items', () => {
    const { best } = driven(truncateAtFailure, () => true);
    expect(best).toMatchObject({ duration: [20 * SECOND + 1, 20 * SECOND + 1], recovery: 0 });
    const late = { ...violation, atMicros: 16 * SECOND - 1 };
    const step = truncateAtFailure({ candidate: { scenario: story, seed: 1 }, failure: late }).next();
    const { faults } = (step.value as Candidate).scenario;
    expect(faults).toHaveLength(2);
  });

  it('first tries a run with only the last faults and operator actions', () => {
    const [first] = driven(lastActions, () => false).tried;
    expect(first?.faults?.map(({ at }) => at)).toEqual([10 * SECOND]);
    expect(first?.faults?.[0]).toHaveProperty('operator');
  });
});

describe('the drawn runs with only the last faults', () => {
  const start = { at: 5 * SECOND, fault: { kind: 'start', node: 'ctrl5' } } as const;
  const cluster = { nodes: [3, 3], spares: [2, 2] } as const;
  const scenario = { ...story, cluster, faults: [start, ...(story.faults ?? [])] };
  const runs = drawnBy(lastFaults, { candidate: { scenario, seed: 1 }, failure: violation }, 60);

  it('lack at least the first fault, and are more often short than long', () => {
    const count = (faults: number) => runs.filter((run) => faultsOf(run).length === faults).length;
    expect(count(1) + count(2)).toBe(runs.length);
    expect(count(1)).toBeGreaterThan(count(2));
    expect(count(2)).toBeGreaterThan(0);
  });

  it('may have a spare that was started earlier as a voter, which the other spare then follows', () => {
    const layouts = runs.map((run) => ({ voters: run.cluster?.nodes?.[0], last: run.faults?.at(-1) }));
    const removing = (voters: number, node: string) => ({
      voters,
      last: expect.objectContaining({ operator: { kind: 'remove', node } }) as unknown,
    });
    expect(layouts).toContainEqual(removing(3, 'ctrl4'));
    expect(layouts).toContainEqual(removing(4, 'ctrl5'));
  });
});

describe("the shrinker's simpler settings", () => {
  it('are first tried all at once, and then in chunks', () => {
    const needsDiscovery = ({ cluster }: Scenario) => cluster?.config?.discovery !== undefined;
    const { tried, best } = driven(farFewerSettings, needsDiscovery);
    expect(tried[0]?.cluster).toEqual({ nodes: [3, 3], spares: [1, 1] });
    expect(best.cluster).toEqual({ nodes: [3, 3], spares: [1, 1], config: story.cluster?.config });
  });

  it('are tried one by one, and as whole sections', () => {
    const { best } = driven(simplerSettings, () => true);
    expect(best.cluster).toEqual({ nodes: [3, 3], spares: [1, 1] });
    const { tried } = driven(simplerSettings, () => false);
    expect(tried.some(({ cluster }) => cluster?.perNode !== undefined && cluster.config === undefined)).toBe(
      true,
    );
  });
});

describe('a shrinking pass that tries a list of smaller scenarios', () => {
  it('continues at the same list position after a success, and starts over until no scenario in the list fails', () => {
    const lengths: number[] = [];
    const shorter = tryScenarios(function* ({ candidate: { scenario } }) {
      const { recovery = 0 } = scenario;
      for (const less of [7, 3]) if (recovery > less) yield { ...scenario, recovery: recovery - less };
    });
    driven(shorter, ({ recovery = 0 }) => {
      lengths.push(30 * SECOND - recovery);
      return [3, 10].includes(30 * SECOND - recovery);
    });
    expect(lengths).toEqual([7, 3, 6, 10, 17, 13]);
  });
});

describe('a violation that the shrinker accepts as the same failure', () => {
  it('has the same property, the same kind of node, and the same message apart from names and numbers', () => {
    const alike = { ...violation, node: 'ctrl1', message: 'ctrl1 and ctrl2 differ at 8.' };
    expect(sameFailure(violation, alike)).toBe(true);
    expect(sameFailure(violation, { ...violation, property: 'vote-sound' })).toBe(false);
    expect(sameFailure(violation, { ...violation, node: 'client3' })).toBe(false);
    expect(sameFailure(violation, { ...violation, message: 'ctrl3 has lost 7.' })).toBe(false);
  });
});
