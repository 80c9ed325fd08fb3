import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../primitives/clock/micros.ts';
import { always } from '../checks/invariants/always.ts';
import type { ProcessTypes } from '../primitives/process/process.ts';
import type { PropertyFamily } from '../checks/property/property.ts';
import { defineSystem } from '../system/define-system.ts';
import type { DefinedSystem } from '../system/definition/system-definition.ts';
import { scriptedProcess } from '../testing/scripted-process.ts';
import { BY_NAME, runCluster } from './testing/scripted-cluster.ts';
import type { Circumstances } from './testing/scripted-cluster.ts';

interface Nested {
  readonly raft: { readonly role: string; readonly term: bigint };
}

/** `a` leads term 2 for good. `b` campaigns at 4 s, gets the vote of `c` at 5 s, wins at 6 s, and commits at 7 s. */
const TWO_LEADERS = [
  { 2: { role: 'leader', term: 2 } },
  { 4: { role: 'candidate', term: 3 }, 6: { role: 'leader' }, 7: { applied: { index: 1, sum: 1 } } },
  { 5: { term: 3, vote: 'b' } },
];

/** Returns the second and the node of each fault and request that takes place. */
function hitsOf(plan: Circumstances): unknown[][] {
  const hits: unknown[][] = [];
  const spy: PropertyFamily<ProcessTypes> = {
    ...always('spies', () => true),
    monitor: (view) => ({
      onFault: (fault, hasEnded) =>
        void (hasEnded || hits.push([view.now / SECOND, 'node' in fault && fault.node])),
      onRequest: (node) => void hits.push([view.now / SECOND, view.name(node)]),
    }),
  };
  runCluster(TWO_LEADERS, { ...plan, properties: [spy], only: ['spies'] });
  return hits;
}

describe('a plan', () => {
  const drift = (node: string) => ({ kind: 'drift', node, ppm: 0 });

  it.each([
    ['@leader', 1, undefined, 'b'],
    ['@leader', 3, 'a', 'a'],
    ['@leader', 8, 'b', 'b'],
    ['@follower', 8, 'c', 'c'],
    ['@deposed', 3, undefined, 'a'],
    ['@deposed', 8, 'a', 'a'],
  ])('names %s at %i s: a fault hits %s, and a request %s', (node, second, hit, receiver) => {
    const at = second * SECOND;

    expect(hitsOf({ faults: [{ at, fault: drift(node) }] })[0]?.[1]).toBe(hit);
    expect(hitsOf({ requests: [{ at, node, body: 1 }] })).toEqual([[second, receiver]]);
  });

  it.each([
    ['leader-serving', '@actor', [3, 'a']],
    ['election-begun', '@actor', [4, 'b']],
    ['voted', '@actor', [5, 'c']],
    ['voted', '@peer', [5, 'b']],
    ['elected', '@actor', [6, 'b']],
    ['committed', '@actor', [7, 'b']],
  ])('waits for %s, and hits %s', (state, node, expected) => {
    expect(hitsOf({ faults: [{ at: 3 * SECOND, after: { state }, fault: drift(node) }] })).toEqual([
      expected,
    ]);
  });

  it.each([
    [{ kind: 'isolate', node: 'a' }, [6, 'b']],
    [{ kind: 'partition', groups: [['b', 'c'], ['a']], oneWay: true }, [6, 'b']],
    [{ kind: 'pause', node: 'a', for: 9 * SECOND }, [6, 'b']],
    [{ kind: 'isolate', node: 'c' }, [3, 'a']],
  ])('waits for a leader that reaches a majority, after the fault %j', (fault, expected) => {
    const requests = [{ at: 3 * SECOND, after: { state: 'leader-serving' }, node: '@leader', body: 1 }];

    expect(hitsOf({ faults: [{ at: 2.5 * SECOND, fault }], requests }).at(-1)).toEqual(expected);
  });
});

describe('seeds', () => {
  const SEEDS = Array.from({ length: 12 }, (_, seed) => seed + 1);
  const member = scriptedProcess({});
  const parts = {
    nodes: { a: member, b: member, c: member },
    requests: { a: ['write', 'only a'], b: ['write'], c: ['write'] },
    properties: [always('fine', () => true)],
  };
  const declared = (others = {}) => defineSystem({ ...parts, consensus: BY_NAME, ...others });
  const plansOf = (system: DefinedSystem) => SEEDS.map((seed) => system.generate(seed).plan);
  const waitingIn = (system: DefinedSystem) =>
    plansOf(system).flatMap(({ faults }) => faults.filter(({ after }) => after));

  it('wait for each state', () => {
    const states = new Set(waitingIn(declared()).map(({ after }) => after.state));

    expect(states).toEqual(new Set(['leader-serving', 'election-begun', 'voted', 'elected', 'committed']));
  });

  it('use no kind of fault that the system excludes', () => {
    const kinds = waitingIn(declared({ faults: { except: ['crash', 'pause'] } })).map(
      ({ fault }) => fault.kind,
    );

    expect(new Set(kinds)).toEqual(new Set(['isolate', 'cut', 'clog', 'partition']));
  });

  it('keep the faults of a system that lists its kinds', () => {
    const faults = ['crash', 'isolate'];
    const faultsOf = (system: DefinedSystem) => plansOf(system).map((plan) => plan.faults);

    expect(faultsOf(declared({ faults }))).toEqual(faultsOf(defineSystem({ ...parts, faults })));
  });

  it('spread a burst of requests over a run whose faults wait for states', () => {
    const burst = ['a', 'b', 'c', 'a'].map((node, at) => ({ at, node, body: `value${at}` }));
    const properties = [{ ...always('fine', () => true), workload: { key: 'burst', requests: () => burst } }];
    const timesOf = (seed: number) =>
      declared({ requests: {}, properties })
        .generate(seed)
        .plan.requests.map(({ at }) => at);

    expect(timesOf(1)).toEqual([0, 15 * SECOND, 30 * SECOND, 45 * SECOND]);
    expect(timesOf(3)).toEqual([0, 1, 2, 3]);
  });

  it.each([
    ['5ms..20ms', 5 * MILLISECOND],
    ['1s', 50 * MILLISECOND],
  ])('with a latency of %s have disks that take at most %i µs', (latency, expected) => {
    const system = declared({ network: { latency } });

    expect(Math.max(...SEEDS.map((seed) => system.generate(seed).profile.disk.latency[1]))).toBe(expected);
  });

  it('keep the disks that the system generates', () => {
    const disk = { latency: [0, SECOND] };
    const system = declared({ network: { latency: '1ms' }, generate: () => ({ disk }) });

    expect(system.generate(1).profile.disk).toEqual(disk);
  });

  it.each([
    ['1ms', 600],
    ['20ms', 32 + 74],
    ['1s', 32 + 59],
  ])('with a latency of %s keep %i of 600 requests that come within 3 s', (latency, expected) => {
    const flood = Array.from({ length: 600 }, (_, count) => ({
      at: count * 5 * MILLISECOND,
      node: 'abc'[count % 3],
      body: `value${count}`,
    }));
    const properties = [{ ...always('fine', () => true), workload: { key: 'flood', requests: () => flood } }];
    const system = declared({ requests: {}, network: { latency }, properties });

    expect(system.generate(3).plan.requests).toHaveLength(expected);
  });

  it('count the requests during elections against an objective', () => {
    const timelines = [
      { 1: { role: 'leader', term: 2 }, 5: { role: 'follower' } },
      { 9: { role: 'leader', term: 3 } },
      {},
    ];
    const steady = Array.from({ length: 60 }, (_, count) => ({
      at: 2 * SECOND + count * 250 * MILLISECOND,
      node: 'abc'[count % 3],
      body: 'write',
    }));
    const missedWith = (served: string) =>
      runCluster(timelines, {
        generate: () => ({ faults: [] }),
        properties: [{ ...always('fine', () => true), workload: { key: 'steady', requests: () => steady } }],
        isServed: (role) => role === 'leader',
        objectives: { served },
        only: ['objective-served'],
      }).violation?.property;

    expect(['78 %', '60 %'].map(missedWith)).toEqual(['objective-served', undefined]);
  });

  it('let a leader serve for a while before an episode of faults begins', () => {
    const faults = declared()
      .generate(1)
      .plan.faults.filter(({ after }) => after?.state === 'leader-serving');

    expect(new Set(faults.map(({ after }) => after.delay > SECOND / 2))).toEqual(new Set([true]));
  });

  it('keep the plans of scenario files', () => {
    const forFiles = (system: DefinedSystem) =>
      SEEDS.map((seed) => system.generate(seed, undefined, {}, true));

    expect(forFiles(declared())).toEqual(forFiles(defineSystem(parts)));
  });

  it('send most requests to the leader, unless only some members take them', () => {
    const requests = plansOf(declared({ faults: [] })).flatMap((plan) => plan.requests);
    const receiversOf = (body: string) =>
      requests.filter((each) => each.body === body).map(({ node }) => node);
    const writes = receiversOf('write');

    expect(new Set(writes)).toEqual(new Set(['@leader', '@deposed', 'a', 'b', 'c']));
    expect(writes.filter((node) => node.startsWith('@')).length / writes.length).toBeGreaterThan(0.8);
    expect(new Set(receiversOf('only a'))).toEqual(new Set(['a']));
  });

  it('send most requests to a serving leader, even if elections fill half of the run', () => {
    const timelines = [
      { 1: { role: 'leader', term: 2 }, 5: { role: 'follower' } },
      { 9: { role: 'leader', term: 3 } },
      {},
    ];
    const receivers = SEEDS.map((seed) => {
      const { requests } = declared({
        faults: [],
        requests: { a: ['write'], b: ['write'], c: ['write'] },
      }).generate(seed, 10 * SECOND).plan;
      const roles: unknown[] = [];
      const spy = {
        ...always('spies', () => true),
        monitor: () => ({ onRespond: (_node, _id, role) => void roles.push(role) }),
      };
      runCluster(timelines, {
        requests: requests.filter(({ at }) => at < 10 * SECOND),
        properties: [spy],
        only: ['spies'],
      });
      return roles;
    }).flat();

    expect(receivers.filter((role) => role === 'leader').length / receivers.length).toBeGreaterThan(0.8);
  });
});

describe('reports', () => {
  const nodes = { a: scriptedProcess({}) };

  it("have the cluster's headlines, unless the system has its own for a property", () => {
    const headlines = [{ title: 'same data', property: 'equal-entries' }];
    const { properties } = defineSystem({ nodes, consensus: BY_NAME, headlines });

    expect(properties.flatMap(({ headline }) => headline?.title ?? [])).toEqual([
      'single leader',
      'same data',
      'leader returns',
      'followers catch up',
      'leader commits',
    ]);
  });

  it('show the role of a member first, and nothing of another node', () => {
    const { words } = defineSystem({
      nodes,
      consensus: { role: (s: Nested) => s.raft.role, term: (s: Nested) => s.raft.term },
    });

    expect(Object.entries(words.state({ raft: { role: 'Leader', term: 7n } }))).toEqual([
      ['role', 'leader'],
      ['term', '7'],
    ]);
    expect(words.state({ waiting: true })).toBeUndefined();
  });
});
