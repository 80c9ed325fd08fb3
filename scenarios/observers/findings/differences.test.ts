import { expect, it } from 'vitest';
import { voters } from '../../properties/testing/builders.ts';
import type { FindingWatcher } from '../facts/facts.ts';
import { CALM_RUN, FakeCluster } from '../../testing/fake-cluster.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { watchDifferences } from './differences.ts';

/** Returns the differences that an event touches while ctrl1 leads, ctrl4 is down and ctrl5 is removed. */
function touchedBy(event: (watcher: FindingWatcher, world: FakeCluster) => void): string {
  const world = new FakeCluster()
    .change([0], { 'raft.role.kind': 'leader' })
    .change([0, 1, 2], { 'raft.configuration.members': voters(4) })
    .change([4], { 'raft.durable.removed': true })
    .stop(3);
  const watcher = watchDifferences(world.facts);
  event(watcher, world);
  return watcher
    .findings()
    .map(({ kind }) => kind.replace('openziti-', ''))
    .join();
}

const HANDOVERS = 2 * (CALM_RUN.controller?.preference.preferredLeaderDelay ?? 0);

// The note comes `after` microseconds after ctrl1 has learned of a leader.
it.each<[string, Patch, Patch[]]>([
  [
    'non-members',
    { kind: 'cluster-event', 'event.eventType': 'peer.not_member' },
    [{ 'event.eventType': 'peer.connected' }],
  ],
  [
    'silent-peer',
    { kind: 'local-status', online: false, age: 0, node: 1 },
    [{ online: true }, { age: -1 }, { node: 3 }],
  ],
  [
    'brief-leader',
    { kind: 'leaderless', level: 'warning', timeSinceLeader: 10, after: 9 },
    [{ after: 10 }, { level: 'critical' }, { leader: -1 }],
  ],
  [
    'rejoin',
    { kind: 'join-ended', outcome: 'ALREADY_INITIALIZED', node: 4 },
    [{ node: 1 }, { node: 5 }, { outcome: 'TIMEOUT' }],
  ],
  ['repeated-handover', { kind: 'preferred-handover', after: HANDOVERS }, [{ after: HANDOVERS - 1 }]],
  [
    'unsafe-removal',
    {
      kind: 'operator-wish',
      'wish.verb': 'remove',
      'outcome.kind': 'refused',
      'outcome.refusal.code': 'NOT_CAUGHT_UP',
    },
    [{ 'wish.verb': 'set-suffrage' }, { 'outcome.kind': 'done' }, { 'outcome.refusal.code': 'TIMEOUT' }],
  ],
])('reports %s for its note, and not for similar ones', (id, fields, others) => {
  const touched = (change: Patch) =>
    touchedBy((watcher, world) => {
      const { after, leader, ...note } = patched({ after: 0, leader: 0 }, fields, change);
      world.now = 100;
      watcher.onNote?.(0, { kind: 'leader-known', leader } as never);
      world.now += after;
      watcher.onNote?.(0, note as never);
    });
  expect(touched({})).toBe(id);
  for (const change of [...others, { kind: 'gossip' }]) expect(touched(change)).toBe('');
});

it('reports an election that replaces a leader whose disk has hung for a heartbeat timeout', () => {
  const touched = (node: number, savingSince: number, kind = 'leadership-gained') =>
    touchedBy((watcher, world) => {
      world.now = CALM_RUN.options.heartbeatTimeout;
      world.node(node).savingSince = savingSince;
      watcher.onNote?.(1, { kind } as never);
    });
  expect({
    hungLeader: touched(0, 0),
    savingBriefly: touched(0, 1),
    notSaving: touched(0, -1),
    hungFollower: touched(2, 0),
    otherNote: touched(0, 0, 'gossip'),
  }).toEqual({ hungLeader: 'hung-disk', savingBriefly: '', notSaving: '', hungFollower: '', otherNote: '' });
});

it('reports the lost disk of a node only while it is a member', () => {
  const touched = (node: string, kind: 'diskWipe' | 'crash', ended = false) =>
    touchedBy((watcher) => watcher.onFault?.({ kind, node, for: 1 }, ended));
  expect({
    member: touched('ctrl4', 'diskWipe'),
    nonMember: touched('ctrl5', 'diskWipe'),
    crash: touched('ctrl4', 'crash'),
    faultEnded: touched('ctrl4', 'diskWipe', true),
  }).toEqual({ member: 'lost-disk', nonMember: '', crash: '', faultEnded: '' });
});

it.each([
  [1, 'ctrl2', 'voter', ''],
  [1, 'ctrl3', 'voter', 'join-address'],
  [1, 'ctrl2', 'learner', 'join-suffrage'],
  [4, 'ctrl5', 'learner', ''],
] as const)('reports for a join of node %i at %s as %s: "%s"', (node, host, suffrage, expected) => {
  const join = { kind: 'join', tag: 0, node, address: `tls:${host}.lockstep:1280`, suffrage } as const;
  expect(touchedBy((watcher) => watcher.onRequest?.(0, 1, join, -1, 0))).toBe(expected);
});

it('reports a leader whose endpoint denies that it leads', () => {
  const touched = (node: number, status: number) =>
    touchedBy((watcher) => watcher.onRespond?.(node, 1, { kind: 'http-response', status } as never, -1));
  expect({
    leaderDenies: touched(0, 429),
    leaderConfirms: touched(0, 200),
    followerDenies: touched(1, 429),
  }).toEqual({ leaderDenies: 'endpoint-lease', leaderConfirms: '', followerDenies: '' });
});
