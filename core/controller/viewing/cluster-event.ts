import type { Micros, NodeId } from '../../process/process.ts';
import { exactTimestamp } from '../log/log-line.ts';

/** OpenZiti's names of cluster events. */
export type ClusterEventType =
  | 'peer.connected'
  | 'peer.disconnected'
  | 'peer.not_member'
  | 'members.changed'
  | 'leadership.gained'
  | 'leadership.lost'
  | 'state.has_leader'
  | 'state.is_leaderless'
  | 'state.ro'
  | 'state.rw';

/** A peer as it is described in a cluster event. */
export interface ClusterPeer {
  readonly id: NodeId;
  /** The peer's address, or an empty string until it is known. */
  readonly addr: string;
  readonly version: string;
  /** The peer's API addresses, keyed by API name. It is null in a member list. */
  readonly apiAddresses: Readonly<Record<string, readonly ApiAddress[]>> | null;
  /** Whether the peer is a preferred leader, as last reported by the peer itself. */
  readonly isPreferredLeader: boolean;
}

/** Where a controller serves an API. */
export interface ApiAddress {
  readonly url: string;
  readonly version: string;
}

/**
 * A change in a controller's view of its cluster (requirement S0.6). {@link clusterEventJson} formats it as
 * OpenZiti does.
 */
export interface ClusterEvent {
  readonly eventType: ClusterEventType;
  /** The controller that observed the event. */
  readonly source: NodeId;
  /** The local time of the event, in microseconds. */
  readonly at: Micros;
  /** With `members.changed`: the log index of the configuration. */
  readonly index?: number;
  readonly peers?: readonly ClusterPeer[];
  readonly leader?: NodeId;
}

/** A controller's view of its cluster. */
export interface ClusterView {
  readonly id: NodeId;
  /** The current Raft term. It is needed to report the gain of leadership once per term. */
  readonly term: number;
  readonly isLeader: boolean;
  /** The known leader, or -1 if there is none. */
  readonly leader: NodeId;
  /** Index of the committed configuration. */
  readonly index: number;
  /** The members of the committed configuration, sorted by id. */
  readonly members: readonly ClusterPeer[];
  /** The peers that are connected, sorted by id, members or not. */
  readonly connected: readonly ClusterPeer[];
  /** Whether the cluster is read-only because its controllers run different versions. */
  readonly isReadOnly: boolean;
  /** Connected non-members that will be reported with `peer.not_member`. */
  readonly nonMembers: readonly NonMember[];
}

/**
 * The events between two views, in reporting order: connections, members, leadership (requirement S0.6). `before` is
 * null at startup, which reports the current state, including a missing leader.
 *
 * Only the two views are compared, so a change that is reverted in between is no event, and nothing is reported
 * twice: leadership is gained once per node and term (OpenZiti #2684). An empty member list is never published: it
 * means that the node does not know the members yet (#2692).
 */
export function clusterEvents(
  before: ClusterView | null,
  after: ClusterView,
  at: Micros,
): readonly ClusterEvent[] {
  const events: ClusterEvent[] = [];
  const event = (eventType: ClusterEventType, details: Details): void => {
    events.push({ eventType, source: after.id, at, ...details });
  };
  peerEvents(before, after, event);
  const { members, index } = after;
  // Each configuration has its own index: new details about the same members are not a membership change.
  const same = before !== null && before.index === index && before.members.length > 0;
  if (members.length > 0 && !same) event('members.changed', { index, peers: members });
  const ledBefore = before !== null && before.isLeader;
  const sameTerm = before !== null && before.term === after.term;
  if (ledBefore && !(after.isLeader && sameTerm)) event('leadership.lost', {});
  if (after.isLeader && !(ledBefore && sameTerm)) event('leadership.gained', { peers: members });
  // As in OpenZiti, a leader that directly follows another one is no event: the cluster has had one all the time.
  const hadLeader = before !== null && before.leader >= 0;
  if (after.leader >= 0) {
    if (!hadLeader) event('state.has_leader', { leader: after.leader });
  } else if (before === null || hadLeader) event('state.is_leaderless', {});
  const wasReadOnly = before !== null && before.isReadOnly;
  if (after.isReadOnly !== wasReadOnly) event(after.isReadOnly ? 'state.ro' : 'state.rw', {});
  return events;
}

type Details = Pick<ClusterEvent, 'index' | 'peers' | 'leader'>;

function peerEvents(
  before: ClusterView | null,
  after: ClusterView,
  event: (eventType: ClusterEventType, details: Details) => void,
): void {
  const connectedBefore = before?.connected ?? [];
  for (const peer of connectedBefore) {
    if (!hasPeer(after.connected, peer.id)) event('peer.disconnected', { peers: [peer] });
  }
  for (const peer of after.connected) {
    if (!hasPeer(connectedBefore, peer.id)) event('peer.connected', { peers: [peer] });
  }
}

/** Whether the node is among these peers. */
export function hasPeer(peers: readonly ClusterPeer[], id: NodeId): boolean {
  return peers.some((peer) => peer.id === id);
}

/**
 * The event as OpenZiti's JSON, with its key order. `epoch` is the Unix time, in microseconds, at local time 0;
 * `nameOf` returns a node's display name.
 */
export function clusterEventJson(
  event: ClusterEvent,
  epoch: Micros,
  nameOf: (node: NodeId) => string,
): string {
  const { eventType, source, at, index, peers, leader } = event;
  return JSON.stringify({
    namespace: 'cluster',
    eventType,
    event_src_id: nameOf(source),
    timestamp: exactTimestamp(epoch + at),
    ...(index === undefined ? {} : { index }),
    ...(peers === undefined || peers.length === 0
      ? {}
      : { peers: peers.map((peer) => peerJson(peer, nameOf)) }),
    ...(leader === undefined ? {} : { leaderId: nameOf(leader) }),
  });
}

function peerJson(peer: ClusterPeer, nameOf: (node: NodeId) => string): object {
  const { id, addr, version, apiAddresses, isPreferredLeader } = peer;
  return { id: nameOf(id), addr, version, apiAddresses, isPreferredLeader };
}

/** A non-member that has connected to this leader and is still connected. */
export interface NonMember {
  readonly id: NodeId;
  /** The local time at which the non-member connected. */
  readonly since: Micros;
}
