import { describe, expect, it } from 'vitest';
import type { ClusterEvent, ClusterPeer, ClusterView } from './cluster-event.ts';
import { nextReport, reportNonMembers, NON_MEMBER_GRACE, nonMembersIn } from './cluster-view.ts';

const peer = (id: number): ClusterPeer => {
  return { id, addr: '', version: 'v2.0.0', apiAddresses: null, isPreferredLeader: false };
};
const alone: ClusterView = {
  id: 0,
  term: 1,
  isLeader: true,
  leader: 0,
  index: 1,
  isReadOnly: false,
  members: [peer(0), peer(1)],
  connected: [],
  nonMembers: [],
};
const visited: ClusterView = { ...alone, connected: [peer(1), peer(8)] };

/** Returns a view in which node 8 has connected at the given time. */
const waiting = (at: number): ClusterView => ({ ...visited, nonMembers: nonMembersIn(alone, visited, at) });

describe('a non-member that connects to the leader', () => {
  it('is reported once, after a minute', () => {
    const view = waiting(7);
    expect(view.nonMembers).toEqual([{ id: 8, since: 7 }]);
    expect(nextReport(view)).toBe(NON_MEMBER_GRACE + 7);
    const events: ClusterEvent[] = [];
    expect(reportNonMembers(view, NON_MEMBER_GRACE + 6, events)).toEqual(view.nonMembers);
    expect(events).toEqual([]);
    const at = NON_MEMBER_GRACE + 7;
    const after = { ...view, nonMembers: reportNonMembers(view, at, events) };
    expect(events).toEqual([{ eventType: 'peer.not_member', source: 0, at, peers: [peer(8)] }]);
    expect(after.nonMembers).toEqual([]);
    expect(nonMembersIn(after, after, at + 1)).toEqual([]);
  });

  it('is not reported if it joins or disconnects first, or if this node is not the leader', () => {
    const view = waiting(7);
    expect(nonMembersIn(view, { ...view, members: [...view.members, peer(8)] }, 8)).toEqual([]);
    expect(nonMembersIn(view, { ...view, connected: [peer(1)] }, 8)).toEqual([]);
    expect(nonMembersIn(alone, { ...visited, isLeader: false }, 7)).toEqual([]);
  });

  it('is still reported after a minute if the leader has changed in the meantime', () => {
    const view = waiting(7);
    expect(nonMembersIn(view, { ...view, isLeader: false, leader: 1 }, 8)).toEqual(view.nonMembers);
  });
});
