import { describe, expect, it } from 'vitest';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { leaderReturnsWithin } from '../../bounds.ts';
import type { ClusterContext } from '../../cluster.ts';
import { oneCluster } from './one-cluster.ts';
import { follower, preparedDisk } from '../../testing/builders.ts';
import { SILENT, partial, testCases } from '../../testing/checker-cases.ts';

const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;

/** Three controllers that must bootstrap their cluster themselves. */
function fixture(bootstrapExpect = 3): ControllerFixture {
  const controller = { ...DEFAULTS.controller, bootstrapExpect };
  return new ControllerFixture(oneCluster({ ...documented, controller })).startControllers();
}

/** Makes a controller belong to this cluster, or makes it blank if the id is 0. */
function belongs(b: ControllerFixture, node: number, cluster: number): ControllerFixture {
  b.release(node, { ...b.controller(node), cluster }, { kind: 'timer', timer: 0 });
  return b;
}

/** Makes a controller blank, and then a member of this cluster. */
const moves = (b: ControllerFixture, node: number, cluster: number): ControllerFixture =>
  belongs(b.stop(node).startController(node, 0), node, cluster);

describe('the property one-cluster-id (S0.5, S2.8)', () => {
  it('passes if all nodes belong to one cluster or to none', () => {
    const b = fixture();
    belongs(b, 1, 0);
    expect(b.conditions().violated).toEqual([]);
    expect(b.exercised.get('one-cluster-id')).toBe(3);
  });

  it('fails if a node belongs to a second cluster', () => {
    const b = moves(fixture(), 2, 77);
    expect(b.violated).toEqual(['one-cluster-id']);
  });

  it('remembers a cluster whose nodes have all left it', () => {
    const b = fixture();
    for (const node of [0, 1, 2]) belongs(b, node, 0);
    expect(b.violated).toEqual([]);
    expect(belongs(b, 0, 78).violated).toEqual(['one-cluster-id']);
  });
});

/**
 * Makes a controller's disk with this number promise and accept a cluster whose id is that of its initial
 * member.
 */
function accepts(b: ControllerFixture, disk: number, cluster: number, round: number): void {
  const { raft, membership, settled } = b.controller(0);
  const ballot = { round, node: 0, incarnation: cluster };
  const charter = { cluster, founders: [{ node: 0, incarnation: cluster, address: 'tls:a:1' }] };
  b.world.node(0).disk = undefined;
  for (const accepted of [null, { ballot, charter }]) {
    const founding = { promised: ballot, accepted, decided: null, untold: [] };
    const joining = { ...membership.joining.target.durable, incarnation: disk };
    b.saveDisk(0, { raft: raft.durable, membership: { founding, joining }, settled });
  }
}

describe('the property one-cluster-id, with a second cluster', () => {
  /** The given number of disks accept the first cluster, and three others the second. */
  function second(disks: number): ControllerFixture {
    const b = fixture();
    for (let disk = 0; disk < disks; disk += 1) accepts(b, 10 + disk, 1, 1);
    for (let disk = 0; disk < 3; disk += 1) accepts(b, 20 + disk, 2, 2);
    return b;
  }

  it('allows the second cluster if disjoint quorums have bootstrapped the two', () => {
    expect(moves(second(3), 2, 2).violated).toEqual([]);
  });

  it('fails if a node goes over to the second cluster without becoming blank', () => {
    expect(belongs(moves(second(3), 2, 2), 1, 2).violated).toEqual(['one-cluster-id']);
  });

  it('fails if a third cluster shares disks with the second', () => {
    const b = moves(second(3), 2, 2);
    for (const disk of [20, 30, 31]) accepts(b, disk, 3, 3);
    expect(moves(b, 1, 3).violated).toEqual(['one-cluster-id']);
  });

  it('fails if less than a quorum has bootstrapped the first cluster', () => {
    expect(moves(second(2), 2, 2).violated).toEqual(['one-cluster-id']);
  });

  it.each([1, 2])(
    'allows the second cluster if an operator has bootstrapped one of the two (number %i)',
    (founded) => {
      const b = founded === 1 ? second(0) : fixture();
      const { raft, membership, settled } = b.controller(0);
      const decided = { cluster: founded, founders: [{ node: 0, incarnation: founded, address: 'tls:a:1' }] };
      const disk = {
        raft: raft.durable,
        membership: {
          founding: { ...membership.bootstrap.durable, decided },
          joining: membership.joining.target.durable,
        },
        settled,
      };
      b.request(0, { kind: 'init' });
      expect(moves(b.saveDisk(0, disk), 2, 2).violated).toEqual([]);
    },
  );
});

describe('the property forms (S0.2, S0.4, S0.5)', () => {
  const bound = 4 * MINUTE + leaderReturnsWithin(documented);

  it('fails if enough connected nodes do not bootstrap, even if the first node reaches too few', () => {
    const controller = { ...DEFAULTS.controller, bootstrapExpect: 3 };
    const b = new ControllerFixture(oneCluster({ ...documented, controller }), 4);
    const blank = fixture().controller(0);
    const { settings } = blank.fixed;
    const fixed = {
      ...blank.fixed,
      settings: { ...settings, discovery: { ...settings.discovery, seeds: [1] } },
    };
    for (const node of [0, 1, 2, 3]) b.startWith(node, { ...blank, fixed, cluster: 0 });
    for (const far of [2, 3]) b.world.setLink(0, far, { cut: true });
    expect(b.conditions().pass(bound).violated).toEqual(['forms']);
  });

  it('passes if all nodes are members within the time limit for forming a cluster', () => {
    const b = fixture().pass(bound);
    expect(b.conditions().violated).toEqual([]);
    expect(b.exercised.get('forms')).toBe(2);
  });

  it('fails if a node is left out, but not before its time limit', () => {
    const controller = { ...DEFAULTS.controller, bootstrapExpect: 3 };
    const b = new ControllerFixture(oneCluster({ ...documented, controller }));
    b.startController(0).startController(2);
    b.startWith(1, { ...fixture().controller(1), cluster: 0 });
    expect(b.pass(bound - 1).violated).toEqual([]);
    expect(b.pass(1).violated).toEqual(['forms']);
  });

  it('requires a cluster but no further members if the network is too slow for a stable leader', () => {
    const controller = { ...DEFAULTS.controller, bootstrapExpect: 3 };
    const slow: ClusterContext = {
      ...documented,
      profile: {
        ...documented.profile,
        network: { ...documented.profile.network, latency: [1, 5 * SECOND] },
      },
    };
    const late = 4 * MINUTE + leaderReturnsWithin(slow);
    const found = (clusters: readonly number[]): readonly string[] => {
      const b = new ControllerFixture(oneCluster({ ...slow, controller }));
      clusters.forEach((cluster, node) => b.startWith(node, { ...fixture().controller(node), cluster }));
      return b.conditions().pass(late).violated;
    };
    expect(found([1, 0, 1])).toEqual([]);
    expect(found([0, 0, 0])).toEqual(['forms']);
  });

  it('names bootstrapExpect if there are fewer controllers than that', () => {
    const controller = { ...DEFAULTS.controller, bootstrapExpect: 5 };
    const b = new ControllerFixture(oneCluster({ ...documented, controller }));
    for (const node of [0, 1, 2]) b.startWith(node, { ...fixture().controller(node), cluster: 0 });
    expect(b.conditions().pass(bound).violated).toEqual(['forms']);
    expect(b.violations[0]?.detail.message).toContain('bootstrapExpect: 5 controllers, and there are 3');
  });

  it('fails if enough connected nodes do not bootstrap, even if another node is cut off', () => {
    const found = (seeds: readonly number[]): ControllerFixture => {
      const controller = { ...DEFAULTS.controller, bootstrapExpect: 2 };
      const b = new ControllerFixture(oneCluster({ ...documented, controller }));
      const first = fixture();
      for (const node of [0, 1, 2]) {
        const state = first.controller(node);
        const { settings } = state.fixed;
        const fixed = {
          ...state.fixed,
          settings: { ...settings, discovery: { ...settings.discovery, seeds } },
        };
        b.startWith(node, { ...state, fixed, cluster: 0 });
      }
      b.world.setLinks(2, { cut: true });
      return b.conditions().pass(bound);
    };
    expect(found([0]).violated).toEqual(['forms']);
    // Without seeds, the nodes cannot find each other, so nothing is expected.
    expect(found([]).violated).toEqual([]);
  });

  it('does not expect removed nodes to rejoin', () => {
    const b = belongs(fixture(), 1, 0).pass(bound);
    expect(b.violated).toEqual([]);
  });

  it('expects nothing while links are cut, or if the cluster exists from the start', () => {
    const cut = fixture();
    cut.world.setLinks(2, { cut: true });
    cut.conditions();
    expect(
      cut
        .pass(2 * bound)
        .conditions()
        .exercised.get('forms'),
    ).toBeUndefined();
    expect(
      fixture(0)
        .pass(2 * bound)
        .conditions()
        .exercised.get('forms'),
    ).toBeUndefined();
  });
});

const seeded = (node: number) => ({
  raft: follower(node, preparedDisk(node, 4)),
  cluster: 1,
  fixed: { settings: { discovery: { seeds: [0], services: [] } } },
});
const stray = { 'ctrl4.state.cluster': 0 };
const added = { 'ctrl4.state.raft.configuration.members': [], 'ctrl1.state.raft.role.kind': 'leader' };

// Four retries and the elections take 8.1 s. `clusters` lists the clusters to which ctrl4 has belonged.
testCases(
  'expects a cluster of all nodes by the deadline',
  {
    now: 3_000,
    'ctrl1.state': seeded(0),
    'ctrl2.state': seeded(1),
    'ctrl3.state': seeded(2),
    'ctrl4.state': seeded(3),
    clusters: [1],
    settings: { bootstrapExpect: 4, retry: { max: 1_000_000 } },
    service: undefined,
  },
  (s, bench) => {
    const monitor = bench.monitor(oneCluster({ ...s.context, controller: partial(s.settings) }));
    bench.world.node(4).state = s.service;
    for (const [at, cluster] of s.clusters.entries())
      monitor.onStep?.(
        3,
        partial({ raft: {}, cluster: s.clusters[at - 1] }),
        partial({ raft: {}, cluster }),
        null,
      );
    monitor.onConditions?.();
    bench.runUntil(60_000_000);
  },
  [
    [
      'foundedMs = 3;',
      {},
      { ...stray, clusters: [1, 0] },
      { ...stray, 'ctrl4.state.raft.durable.removed': true },
      { ...stray, isolated: [3] },
      { ...stray, 'context.options.leaderLeaseTimeout': 1 },
      { ...stray, 'ctrl4.state.fixed.settings.discovery.seeds': [] },
    ],
    [['foundedMs', 'at 8103000: forms'], stray, { ...stray, clusters: [0, 1] }],
    [
      ['foundedMs', 'at 18103000: forms'],
      { ...stray, service: { service: {}, lying: null, truthSince: 3_001 } },
    ],
    // The leader has added the node, whose log then stays the same from one check to the next.
    [['foundedMs', 'at 18103000: forms'], { ...added, 'ctrl1.state.raft.configuration.index': 9 }],
    // It already has the entry that adds it.
    [['foundedMs', 'at 8103000: forms'], added],
    [
      ['foundedMs', 'µs. Expected a member of the cluster; seen bound, and not'],
      { 'ctrl4.state.raft.configuration.members': [], 'settings.bootstrapExpect': 5 },
    ],
    [
      ['blank nodes [1,2,3]', 'µs. Expected a member of the cluster; seen a blank node'],
      { ...stray, clusters: [], 'context.options.leaderLeaseTimeout': 1 },
    ],
    ['5 controllers, and there are 4', { ...stray, clusters: [], 'settings.bootstrapExpect': 5 }],
    [
      SILENT,
      { ...stray, 'settings.bootstrapExpect': 0 },
      { clusters: [], 'ctrl4.state.fixed.settings.discovery.seeds': [] },
    ],
  ],
);
