import type { MembershipChange } from '../types/configuration.ts';
import type { RaftResponse } from '../types/request.ts';
import { HEARTBEAT } from '../types/timers.ts';
import { TestCluster } from './test-cluster.ts';
import { incarnationOf, voter } from './test-disk.ts';
import type { WordList } from './test-machine.ts';

/** Returns a cluster of three voters led by node 0. Nodes 3 and 4 are blank and can be added. */
export function electedCluster(): TestCluster {
  const c = new TestCluster({ nodes: 5, members: [voter(0), voter(1), voter(2)] });
  c.elect(0);
  runHeartbeatRound(c);
  return c;
}

/** Fires the leader's heartbeat timer and delivers all resulting messages. */
export function runHeartbeatRound(c: TestCluster, leader = 0): void {
  c.fire(leader, HEARTBEAT);
  c.deliverAll();
}

/**
 * Requests a membership change, delivers all resulting messages, and returns the response if there is one by
 * then.
 */
export function change(
  c: TestCluster,
  membershipChange: MembershipChange,
  leader = 0,
): RaftResponse<WordList> | undefined {
  const request = c.request(leader, { kind: 'change', tag: 0, change: membershipChange });
  c.deliverAll();
  return c.responses.get(request);
}

/** Returns the membership change that adds the first incarnation of a blank node. */
export function add(id: number, as: 'staging' | 'learner'): MembershipChange {
  return { kind: 'add', id, incarnation: incarnationOf(id), as };
}
