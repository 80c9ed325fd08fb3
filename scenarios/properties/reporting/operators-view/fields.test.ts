import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { isConnected, mayChangeReports } from './fields.ts';
import { operatorsView } from './operators-view.ts';

const GOSSIP = 'membership.gossip.entries';
const STATE = patched(new ControllerFixture(operatorsView(documented)).startController(0).controller(0), {
  [GOSSIP]: [0, 1, 3].map((node) => ({ update: { node, standing: 'alive' } })),
  'fixed.settings.heartbeat.baseTimeout': 10,
  'status.peers.1.awaitedAt': 5,
  'view.connected': [{ id: 1 }, { id: 3 }],
  'raft.configuration.index': 2,
});

it.each<[Patch, number[]]>([
  [{ 'status.pace.beatAt': 14 }, [1, 3]],
  [{ 'status.pace.beatAt': 15 }, [3]],
  [{ 'status.peers.2.online': true }, [1, 2, 3]],
  [{ [`${GOSSIP}.2.update.standing`]: 'suspect' }, [1]],
])('with %j, a controller is connected to the nodes %j', (change, connected) => {
  expect([0, 1, 2, 3, 4].filter((id) => isConnected(patched(STATE, change), id))).toEqual(connected);
});

it.each<[Patch, boolean, Patch?]>([
  [{ 'raft.heardAt': 9 }, false],
  [{ 'raft.leader': 1 }, true],
  [{ 'raft.configuration.index': 3 }, true],
  [{ 'raft.commit': 2 }, true],
  [{ 'raft.commit': 3 }, false, { 'raft.commit': 2 }],
  [{ 'raft.durable.removed': true }, true],
  [{ 'view.connected': [] }, true],
  [{ 'status.peers.1.online': true }, true],
  [{ [GOSSIP]: [] }, true],
  [{ [`${GOSSIP}.2.update.standing`]: 'dead' }, true],
  [{ [`${GOSSIP}.2.transmissions`]: 1 }, false],
])('a step that sets %j may change the reports: %s', (change, expected, earlier = {}) => {
  const before = patched(STATE, earlier);
  expect(mayChangeReports(before, patched(before, change))).toBe(expected);
});
