import { expect, it } from 'vitest';
import { voters } from '../../properties/testing/builders.ts';
import { FakeWorld } from '../../properties/testing/fake-world.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { LastConnected, listMoment, snapshotOf } from './list-moment.ts';

it('merges equal lists, puts the most common first, and sorts their rows by number', () => {
  const members = [9, 1, 0, 2].map((id) => voters(10)[id]);
  const world = new FakeCluster()
    .change([0, 1, 2], {
      'raft.configuration.members': members,
      'raft.configuration.members.0.suffrage': 'learner',
      'raft.leader': 1,
    })
    .change([1, 2], { 'status.peers': [0, 1, 2].map(() => ({ online: true })) })
    .change([3], { 'raft.durable.removed': true })
    .stop(4);
  const states = world.nodes.map(({ state }) => asController(state));
  const truth = { expected: (_: number, node: number) => ({ online: node < 3 ? true : undefined }) };
  const snapshot = snapshotOf(states, world, truth as never, [[7]]);
  expect(snapshot).toMatchObject({ observers: 3, checkable: 9 });
  const { lists, wrong, unjudged } = listMoment(snapshot, '', new FakeWorld(10));
  expect({ wrong, unjudged }).toEqual({ wrong: 2, unjudged: 3 });
  expect(lists.map(({ observers }) => observers)).toEqual([['ctrl2', 'ctrl3'], ['ctrl1']]);
  expect(
    lists[1]?.rows.map(({ id, role, verdict, lastConnected }) => `${id} ${role} ${verdict} ${lastConnected}`),
  ).toEqual([
    'ctrl1 voter right 7',
    'ctrl2 leader wrong -1',
    'ctrl3 voter wrong -1',
    'ctrl10 learner unjudged -1',
  ]);
});

it('remembers the time of each connection until the observer restarts', () => {
  const connections = new LastConnected(2);
  for (const [now, eventType] of ['peer.connected', 'peer.disconnected'].entries())
    connections.onEvent(0, { eventType, peers: [{ id: 1 }] } as never, now);
  const before = connections.now;
  connections.onStart(0, 9);
  expect(before).toEqual([[undefined, 0], []]);
  expect(connections.now).toEqual([[9], []]);
});
