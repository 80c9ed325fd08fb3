import type { Micros, NodeId } from '../../process/process.ts';
import { exactTimestamp } from '../log/log-line.ts';
import type { Stranger } from './cluster-view.ts';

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

/** A peer in an event. */
export interface ClusterPeer {
  readonly id: NodeId;
  /** Empty until it is known. */
  readonly addr: string;
  readonly version: string;
  /** By API; null in a list of members, which only says who they are. */
  readonly apiAddresses: Readonly<Record<string, readonly ApiAddress[]>> | null;
  /** As far as the peer has said so. */
  readonly isPreferredLeader: boolean;
}

/** Where a controller serves an API. */
export interface ApiAddress {
  readonly url: string;
  readonly version: string;
}

/** One event (requirement S0.6); printed by {@link clusterEventJson}. */
export interface ClusterEvent {
  readonly eventType: ClusterEventType;
  /** The controller that observes it. */
  readonly source: NodeId;
  /** Own clock, in microseconds. */
  readonly at: Micros;
  /** With `members.changed`: the log index of the configuration. */
  readonly index?: number;
  readonly peers?: readonly ClusterPeer[];
  readonly leader?: NodeId;
}

/** What a controller sees of its cluster. */
export interface ClusterView {
  readonly id: NodeId;
  /** Raft's term: leadership is gained once in each. */
  readonly term: number;
  readonly isLeader: boolean;
  /** -1 while no leader is known. */
  readonly leader: NodeId;
  /** Index of the committed configuration. */
  readonly index: number;
  /** Its members, sorted by id. */
  readonly members: readonly ClusterPeer[];
  /** The peers that are connected, sorted by id, members or not. */
  readonly connected: readonly ClusterPeer[];
  /** Whether writes are refused because versions are mixed. */
  readonly isReadOnly: boolean;
  /** Who will be reported as no member. */
  readonly strangers: readonly Stranger[];
}

/**
 * The events that lead from one view to the next, in the order in which they are to be reported: connections, members,
 * leadership (requirement S0.6). `before` is null at the start, when only what is there is reported, and that no leader is.
 *
 * Each side of a view is compared as a whole, so that what goes and comes back in between is no event, and nothing is
 * reported twice: leadership is gained once for each node and term (OpenZiti #2684). An empty list of members is never
 * published: a node that has none does not know them yet (#2692).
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
  // Each configuration has an index of its own: what else is learnt of the same members is no change of theirs.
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
    if (!has(after.connected, peer.id)) event('peer.disconnected', { peers: [peer] });
  }
  for (const peer of after.connected) {
    if (!has(connectedBefore, peer.id)) event('peer.connected', { peers: [peer] });
  }
}

/** Whether the node is among these peers. */
export function has(peers: readonly ClusterPeer[], id: NodeId): boolean {
  return peers.some((peer) => peer.id === id);
}

/**
 * The event in OpenZiti's JSON, its keys in OpenZiti's order. `epoch` is the wall clock, in microseconds since 1970, at
 * which the own clock showed 0; `nameOf` says what operators call a node.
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
