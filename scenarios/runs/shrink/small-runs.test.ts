import { describe, expect, it } from 'vitest';
import { SECOND, Shrinker, inTurn } from '../../../sim/index.ts';
import type { Violation } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import { faultsOf, keyOf } from './candidate.ts';
import type { Candidate } from './candidate.ts';
import { withDrawnRuns } from './drawn-runs.ts';
import { smallRuns } from './small-runs.ts';
import { drawnBy } from './testing/drawn-by.ts';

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

function search(
  fails: (candidate: Candidate) => boolean,
  scenario = long,
): { best: Scenario; tried: Candidate[] } {
  const original = { candidate: { scenario, seed: 1 }, failure };
  const shrinker = new Shrinker(original, withDrawnRuns(inTurn(), [smallRuns]), keyOf);
  const tried: Candidate[] = [];
  for (let { next } = shrinker; next !== null; next = shrinker.next) {
    tried.push(next);
    shrinker.tell(fails(next) ? failure : null);
  }
  return { best: shrinker.best.candidate.scenario, tried };
}

describe('the very small runs that the shrinker draws from a failing run', () => {
  const { tried } = search(() => false);

  it('have at most two faults and four voters, and skip nothing in their plan', () => {
    for (const { scenario, seed } of tried) {
      const { plan, voters } = generateRun(scenario, seed);
      expect(plan.faults.length).toBeLessThanOrEqual(2);
      expect(voters).toBeLessThanOrEqual(4);
      expect(plan.skipped).toBeUndefined();
    }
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

  it('give the ends of a link different roles, and never start a role', () => {
    const faults = tried.flatMap(({ scenario }) => faultsOf(scenario)).map(({ fault }) => fault);
    expect(faults.filter((fault) => fault.kind === 'start' && fault.node.startsWith('@'))).toEqual([]);
    const links = faults.flatMap((fault) => (fault.kind === 'cut' ? fault.link : []));
    expect(links).toContainEqual({ from: '@leader', to: '@follower' });
    expect(links.filter(({ from, to }) => from === to)).toEqual([]);
  });

  it('keep a spare that is started, with the request that joins it', () => {
    const { best: found } = search(({ scenario: { cluster, faults = [] } }) => {
      return cluster?.spares !== undefined && faults.some((action) => 'operator' in action);
    });
    expect(found.faults).toMatchObject([{ fault: { kind: 'start' } }, { operator: { kind: 'join' } }]);
  });
});

describe('the parts of a very small run', () => {
  /** Twice the sum of the heartbeat timeout and the election timeout. */
  const LEAD = 6 * SECOND;
  const config = {
    raft: { heartbeatTimeout: [SECOND, SECOND], electionTimeout: [2 * SECOND, 2 * SECOND] },
  } as const;
  const [PAUSE, ISOLATE, CRASH] = [
    { at: 100 * SECOND, fault: { kind: 'pause', node: 'ctrl4', for: 4 * SECOND } },
    { at: 101 * SECOND, fault: { kind: 'isolate', node: 'ctrl2', for: 4 * SECOND } },
    { at: 195 * SECOND, fault: { kind: 'crash', node: 'ctrl6' } },
  ] as const;
  const ORIGINAL = [PAUSE, ISOLATE, CRASH];
  const requests = [1, 99, 102, 196].map(
    (at) =>
      ({ at: at * SECOND, client: 'client1', operation: { kind: 'operation', op: 'get', key: at } }) as const,
  );

  function drawn(faults: NonNullable<Scenario['faults']>): Scenario[] {
    // The settings of a node identify it after the renumbering.
    const perNode = { ctrl4: { raft: { preferredLeader: true } } };
    const scenario = { ...long, cluster: { ...long.cluster, config, perNode }, faults, requests };
    return drawnBy(smallRuns, { candidate: { scenario, seed: 1 }, failure }, 800);
  }

  const runs = drawn(ORIGINAL);
  const plans = runs.map((run) =>
    faultsOf(run).map(({ at, fault }) => ({
      at,
      kind: fault.kind,
      node: 'node' in fault ? fault.node : '',
      end: at + ('for' in fault ? (fault.for ?? 0) : 0),
    })),
  );

  it('are fewer faults than before, and rarely none', () => {
    const counts = (length: number) =>
      new Set(drawn(ORIGINAL.slice(0, length)).map((run) => faultsOf(run).length));
    expect({ ofNone: counts(0), ofOne: counts(1), ofTwo: counts(2) }).toEqual({
      ofNone: new Set(),
      ofOne: new Set([0]),
      ofTwo: new Set([0, 1]),
    });
    for (const length of [1, 2])
      expect(plans.filter((plan) => plan.length === length).length).toBeGreaterThan(0.35 * plans.length);
  });

  it('prefer late faults, and those at a node of the violation', () => {
    const times = (kind: string) => plans.flat().filter((fault) => fault.kind === kind).length;
    expect(['isolate', 'pause', 'crash'].toSorted((a, b) => times(b) - times(a))).toEqual([
      'crash',
      'pause',
      'isolate',
    ]);
  });

  it('start around the first election, and follow each other closely', () => {
    const relations = plans.flatMap(([first, second]) => {
      if (first === undefined) return [];
      if (first.at < LEAD / 2 || first.at > LEAD) return 'wrong start';
      if (second === undefined) return [];
      if (second.at < first.at || second.at > first.end + LEAD) return 'too far apart';
      if (second.at - first.at === ISOLATE.at - PAUSE.at) return 'as before';
      return `${second.kind} ${second.at < first.end ? 'during' : 'after'}`;
    });
    expect(new Set(relations)).toEqual(
      new Set(['as before', 'isolate during', 'isolate after', 'crash during', 'crash after']),
    );
  });

  it('last as before, a quarter or three times as long', () => {
    expect(new Set(plans.flat().map(({ at, end }) => (end - at) / SECOND))).toEqual(new Set([0, 1, 4, 12]));
  });

  it('leave time for an election after the faults, and after the 5 s that the failure took', () => {
    // A cluster of one node can have lost a fault with the other nodes.
    const isWhole = (_: unknown, index: number) => runs[index]?.cluster?.nodes?.[0] !== 1;
    expect(runs.filter(isWhole).map(({ duration }) => duration?.[1])).toEqual(
      plans
        .filter(isWhole)
        .map((plan) => LEAD + Math.max((plan.at(-1)?.at ?? 0) + 5 * SECOND, ...plan.map(({ end }) => end))),
    );
  });

  it('keep the requests at their distance from the last fault', () => {
    const busy = runs.filter(({ workload }) => workload?.clients?.[0] === 1);
    expect(busy.length / runs.length).toBeCloseTo(0.7, 1);
    for (const run of busy.filter(({ cluster }) => cluster?.nodes?.[0] === 4)) {
      const last = faultsOf(run).at(-1);
      const shift =
        (last?.at ?? 0) - (ORIGINAL.find(({ fault }) => fault.kind === last?.fault.kind)?.at ?? 0);
      expect(run.requests?.map(({ at }) => at)).toEqual(
        requests.map(({ at }) => at + shift).filter((at) => at >= 0 && at < (run.duration?.[1] ?? 0)),
      );
    }
  });

  it('keep the node of the violation, and replace a spare that never starts with a role', () => {
    const targets = (kind: string) =>
      new Set(
        plans
          .flat()
          .filter((fault) => fault.kind === kind)
          .map(({ node }) => node.replace(/\d/, '')),
      );
    expect(targets('crash')).toEqual(new Set(['@leader', '@follower']));
    expect(targets('isolate')).toEqual(new Set(['@leader', '@follower', 'ctrl']));
    expect(
      runs.filter(
        ({ cluster }) =>
          cluster?.spares !== undefined || (cluster?.nodes?.[0] !== 1 && cluster?.perNode === undefined),
      ),
    ).toEqual([]);
  });
});

it('a small run can have a snapshot, although the failing run needs many entries for one', () => {
  const raft = { snapshotThreshold: [40, 40], trailingLogs: [10, 10] } as const;
  const compactsSoon = ({ scenario, seed }: Candidate): boolean => {
    const { snapshotThreshold, trailingLogs } = generateRun(scenario, seed).options;
    return snapshotThreshold + trailingLogs <= 4;
  };
  const { best } = search(compactsSoon, { ...long, cluster: { ...long.cluster, config: { raft } } });
  expect(faultsOf(best).length).toBeLessThanOrEqual(2);
});
