import type { Micros, NodeId } from '../../process/process.ts';
import { NOT_ADVERTISED, advertisementOf } from '../advertisement.ts';
import type { Advertisement } from '../advertisement.ts';
import { entryAt } from '../../raft/index.ts';
import type { Member, RaftState } from '../../raft/index.ts';
import { entryOf } from '../gossip/gossip-state.ts';
import { knownConfiguration } from '../known-configuration.ts';
import type { Replicated } from '../replicated/replicated.ts';
import type { ControllerState } from '../state.ts';
import type { PeerStatus } from '../status/status-state.ts';
import { clusterEvents, hasPeer } from './cluster-event.ts';
import type { ClusterEvent, ClusterPeer, ClusterView, NonMember } from './cluster-event.ts';

/** A controller's current view of its cluster. */
function clusterView(state: ControllerState): ClusterView {
  const { raft, view } = state;
  const { index, members } = knownConfiguration(state);
  // A removed node reports its removal once, and from then on no members.
  const left = raft.durable.removed && (view === null || view.index === index);
  return {
    id: raft.fixed.self,
    term: raft.durable.term,
    isLeader: raft.role.kind === 'leader',
    leader: raft.leader,
    index,
    members: left ? [] : peersOf(members, state),
    connected: connectedNodes(state).map((id) => connectedPeer(id, state)),
    // Mixed-version clusters are not implemented: a join refuses a node of another major version.
    isReadOnly: false,
    nonMembers: [],
  };
}

/**
 * Returns whether a connected non-member has exceeded its grace period, so that a `peer.not_member` event is
 * due even though the controller's view of the cluster has not changed.
 */
export function isReportDue({ view }: ControllerState, now: Micros): boolean {
  return view !== null && view.nonMembers.length > 0 && nextReport(view) <= now;
}

/**
 * Returns the controller's current view, and the cluster events since `state.view`, oldest first.
 * Configurations committed in the same step each get an event (requirement S0.6).
 */
export function updateView(
  state: ControllerState,
  at: Micros,
): { readonly view: ClusterView; readonly events: readonly ClusterEvent[] } {
  const before = state.view;
  const view = clusterView(state);
  if (before === null) return { view, events: clusterEvents(before, view, at) };
  const events: ClusterEvent[] = [];
  let last = before;
  for (const { index, members } of configurationsBetween(state.raft, before.index, view.index)) {
    const passed = { ...before, index, members: peersOf(members, state) };
    events.push(...clusterEvents(last, passed, at));
    last = passed;
  }
  events.push(...clusterEvents(last, view, at));
  const nonMembers = nonMembersIn(before, view, at);
  if (nonMembers.length === 0) return { view, events };
  const watched = { ...view, nonMembers };
  return { view: { ...watched, nonMembers: reportNonMembers(watched, at, events) }, events };
}

/** The configurations in the log at indices above `from` and below `to`. */
function configurationsBetween(
  { durable: { log } }: RaftState<Replicated>,
  from: number,
  to: number,
): readonly { readonly index: number; readonly members: readonly Member[] }[] {
  const found: { readonly index: number; readonly members: readonly Member[] }[] = [];
  for (let index = Math.max(from, log.baseIndex) + 1; index < to; index += 1) {
    const entry = entryAt(log, index);
    if (entry?.kind === 'configuration') found.push({ index, members: entry.members });
  }
  return found;
}

/**
 * The nodes that this one is connected with, without itself, sorted: members that it finds online itself, and other nodes
 * that are alive according to gossip. A connected node that becomes a member stays connected while its first heartbeats are
 * awaited.
 */
export function connectedNodes(state: ControllerState): readonly NodeId[] {
  const { status, membership, view } = state;
  const nodes: NodeId[] = [];
  status.peers.forEach((peer, id) => {
    if (peer === undefined) return;
    if (peer.online || (isAwaited(peer, state, status.pace.beatAt) && hasPeer(view?.connected ?? [], id)))
      nodes.push(id);
  });
  for (const { update } of membership.gossip.entries) {
    const { node, standing } = update;
    if (standing === 'alive' && status.peers[node] === undefined) nodes.push(node);
  }
  return nodes.sort((a, b) => a - b);
}

/**
 * Returns whether a member was added so recently that its first heartbeat is not overdue yet at the local
 * time `beatAt`.
 */
function isAwaited(peer: PeerStatus, { fixed }: ControllerState, beatAt: Micros): boolean {
  return beatAt < peer.awaitedAt + fixed.settings.heartbeat.baseTimeout;
}

/**
 * Returns whether a new member that is still reported as connected has failed to prove that it is online
 * within the base timeout, as of the local time `beatAt`.
 */
export function hasNewPeerTimedOut(state: ControllerState, beatAt: Micros): boolean {
  for (const { id } of state.view?.connected ?? []) {
    const peer = state.status.peers[id];
    if (peer?.online === false && !isAwaited(peer, state, beatAt)) return true;
  }
  return false;
}

/** A node's address: from the log, else the initial configuration, else gossip; empty if unknown. */
export function addressOfNode(state: ControllerState, node: NodeId): string {
  const { fixed, raft, membership } = state;
  if (node === raft.fixed.self) return fixed.settings.address;
  const heard = entryOf(membership.gossip, node)?.update;
  const bound = raft.replica.machine.bound[node];
  const initialMembers = membership.bootstrap.durable.decided?.founders ?? [];
  return (
    bound?.address ??
    initialMembers.find((initialMember) => initialMember.node === node)?.address ??
    heard?.address ??
    ''
  );
}

function peersOf(members: readonly Member[], state: ControllerState): readonly ClusterPeer[] {
  return members.map(({ id }) => peerOf(id, state)).sort((a, b) => a.id - b.id);
}

function peerOf(id: NodeId, state: ControllerState): ClusterPeer {
  const { version } = state.fixed.settings;
  const isPreferredLeader = advertisedBy(id, state).preferred;
  return { id, addr: addressOfNode(state, id), version, apiAddresses: null, isPreferredLeader };
}

/**
 * Describes a connected peer, including its health check URL. Controllers serve their health checks at their
 * listening address.
 */
function connectedPeer(id: NodeId, state: ControllerState): ClusterPeer {
  const peer = peerOf(id, state);
  if (peer.addr === '') return peer;
  const url = `https://${peer.addr.slice(peer.addr.indexOf(':') + 1)}/health-checks`;
  return { ...peer, apiAddresses: { 'health-checks': [{ url, version: 'v1' }] } };
}

/** Returns what a controller has last said about itself. */
export function advertisedBy(id: NodeId, { raft, fixed, status }: ControllerState): Advertisement {
  return id === raft.fixed.self
    ? advertisementOf(fixed.settings)
    : (status.peers[id]?.advertised ?? NOT_ADVERTISED);
}

/**
 * The time, in microseconds, that a connected non-member has to become a member before it is reported.
 * OpenZiti uses one minute.
 */
export const NON_MEMBER_GRACE = 60_000_000;

const NONE: readonly NonMember[] = [];

/** Returns the connected non-members in `after` that will be reported unless they join in time. */
export function nonMembersIn(before: ClusterView, after: ClusterView, at: Micros): readonly NonMember[] {
  const nonMembers = before.nonMembers.filter(({ id }) => isNonMember(after, id));
  if (after.isLeader) {
    for (const { id } of after.connected) {
      if (isNonMember(after, id) && !hasPeer(before.connected, id)) nonMembers.push({ id, since: at });
    }
  }
  return nonMembers.length === 0 ? NONE : nonMembers;
}

/** Local time of the next `peer.not_member` event; `Infinity` for none. */
export function nextReport({ nonMembers }: ClusterView): Micros {
  let next = Infinity;
  for (const { since } of nonMembers) next = Math.min(next, since + NON_MEMBER_GRACE);
  return next;
}

/**
 * Appends a `peer.not_member` event to `events` for each connected non-member that has not joined within
 * {@link NON_MEMBER_GRACE}. Returns the non-members that still have time.
 */
export function reportNonMembers(
  view: ClusterView,
  at: Micros,
  events: ClusterEvent[],
): readonly NonMember[] {
  if (nextReport(view) > at) return view.nonMembers;
  return view.nonMembers.filter(({ id, since }) => {
    if (at < since + NON_MEMBER_GRACE) return true;
    const peers = view.connected.filter((peer) => peer.id === id);
    events.push({ eventType: 'peer.not_member', source: view.id, at, peers });
    return false;
  });
}

/**
 * Returns whether a node is connected without being a member. It is always false while this node knows no
 * members.
 */
function isNonMember({ members, connected }: ClusterView, id: NodeId): boolean {
  return members.length > 0 && hasPeer(connected, id) && !hasPeer(members, id);
}
