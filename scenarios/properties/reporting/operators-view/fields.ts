import { isOnline, listMembers } from '../../../../core/controller/index.ts';
import type { ControllerState, ListedController, ListedMember } from '../../../../core/controller/index.ts';
import { havePeersChanged } from '../../../nodes/raft-cluster/state-parts.ts';
import type { View } from '../../cluster.ts';
import { memberOf, settledConfiguration } from '../../tracking/log-reading.ts';

/** The version that OpenZiti shows for a disconnected peer. */
const NOT_CONNECTED = '<not connected>';

/** A wrong field in a controller's member list. */
interface WrongField {
  readonly id: number;
  readonly expected: string;
  readonly seen: string;
}

/** Records each controller's real settings, and compares the member lists of all controllers with them. */
export class MemberListCheck {
  private readonly view: View;
  private readonly settings: (ControllerState['fixed']['settings'] | undefined)[] = [];

  constructor(view: View) {
    this.view = view;
  }

  /** Records the settings of a controller that starts. */
  onStart(node: number, state: ControllerState): void {
    this.settings[node] = state.fixed.settings;
  }

  /** Returns a controller's version, or undefined if it has never run. */
  versionOf(node: number): string | undefined {
    return this.settings[node]?.version;
  }

  /**
   * Returns the first wrong field in a controller's member list, undefined if all are correct, or null if the
   * list is empty.
   */
  findWrongField(state: ControllerState): WrongField | undefined | null {
    const listed = listMembers(state);
    if (listed.length === 0) return null;
    const configuration = settledConfiguration(state);
    for (const line of listed) {
      const { id } = line;
      const isSelf = id === state.raft.fixed.self;
      const isMember = memberOf(configuration, id) !== undefined;
      const isPresent =
        isSelf || (isMember ? state.status.peers[id]?.online === true : isConnected(state, id));
      const truth = this.settings[id];
      // The settings of a node that has never run are unknown; only an initial configuration can have its
      // address.
      const address = truth === undefined ? line.addr : truth.address;
      const heard = isSelf || (state.status.peers[id]?.heardSentAt ?? -1) >= 0;
      const connections = isPresent && !isSelf && isMember ? 1 : 0;
      const wrong =
        this.compareField(id, 'addr', line.addr, isSelf || isLocated(state, id) ? address : '') ??
        this.compareField(id, 'isLeader', line.isLeader, state.raft.leader === id) ??
        this.compareField(id, 'version', line.version, isPresent ? truth?.version : NOT_CONNECTED) ??
        this.compareField(id, 'isConnected', line.isConnected, isPresent) ??
        this.compareField(
          id,
          'isPreferredLeader',
          line.isPreferredLeader,
          heard && truth?.preferredLeader === true,
        ) ??
        this.compareField(id, 'isSelf', line.isSelf, isSelf) ??
        this.compareField(id, 'raftConnCount', line.raftConnCount, connections);
      if (wrong !== undefined) return wrong;
    }
    return undefined;
  }

  /** Returns the first wrong field in a response to `list controllers`, or undefined if all are correct. */
  findWrongController(state: ControllerState, listed: readonly ListedController[]): WrongField | undefined {
    const { raft, status } = state;
    const { self } = raft.fixed;
    const members = listMembers(state);
    for (const line of listed) {
      const { id } = line;
      const member = members.find((each) => each.id === id);
      const record = raft.replica.machine.status[id];
      const entry = memberOf(settledConfiguration(state), id);
      const isCurrent = record?.incarnation === entry?.incarnation;
      const wrong =
        this.compareField(id, 'incarnation', line.incarnation, entry?.incarnation) ??
        this.compareField(id, 'suffrage', line.suffrage, entry?.suffrage) ??
        this.compareField(id, 'isSelf', line.isSelf, id === self) ??
        this.compareField(id, 'isLeader', line.isLeader, id === raft.leader) ??
        this.compareField(id, 'isVoter', line.isVoter, member?.isVoter) ??
        this.compareField(id, 'isPreferredLeader', line.isPreferredLeader, member?.isPreferredLeader) ??
        this.compareField(id, 'advertised', line.advertised.preferred, member?.isPreferredLeader) ??
        this.compareField(id, 'online', line.online, isOnline(status, self, id)) ??
        this.compareField(id, 'local', line.local, id === self || status.peers[id]?.online === true) ??
        this.compareField(id, 'cluster', line.cluster, isCurrent && record?.online === true);
      if (wrong !== undefined) return wrong;
    }
    return undefined;
  }

  private compareField(
    id: number,
    field: keyof ListedMember | keyof ListedController,
    seen: unknown,
    expected: unknown,
  ): WrongField | undefined {
    if (seen === expected) return undefined;
    const of = `of ${this.view.name(id)}`;
    return { id, expected: `${field} ${String(expected)} ${of}`, seen: `${field} ${String(seen)} ${of}` };
  }
}

/**
 * Returns whether a controller has learned another node's address, from the log, the initial configuration or
 * gossip.
 */
export function isLocated({ raft, membership }: ControllerState, id: number): boolean {
  if (raft.replica.machine.bound[id] !== undefined) return true;
  const initialMembers = membership.bootstrap.durable.decided?.founders ?? [];
  if (initialMembers.some(({ node }) => node === id)) return true;
  return membership.gossip.entries.some(({ update }) => update.node === id);
}

/**
 * Returns whether a controller has monitored a member for less than the base timeout at its local time `at`.
 */
export function isNewMember({ status, fixed }: ControllerState, id: number, at: number): boolean {
  const peer = status.peers[id];
  return peer !== undefined && at < peer.awaitedAt + fixed.settings.heartbeat.baseTimeout;
}

/**
 * Returns whether a controller should consider another node connected. It uses heartbeats for members, and
 * gossip for other nodes. A new member that is not online yet keeps its previous state.
 */
export function isConnected(state: ControllerState, id: number): boolean {
  const { raft, status, membership, view } = state;
  if (id === raft.fixed.self) return false;
  const peer = status.peers[id];
  if (peer?.online === false && isNewMember(state, id, status.pace.beatAt))
    return view?.connected.some((each) => each.id === id) === true;
  if (peer !== undefined) return peer.online;
  for (const { update } of membership.gossip.entries) {
    if (update.node === id) return update.standing === 'alive';
  }
  return false;
}

/** Returns whether a step may have changed anything that is reported to operators. */
export function mayChangeReports(before: ControllerState, after: ControllerState): boolean {
  const was = before.raft;
  const now = after.raft;
  if (was !== now) {
    if (was.leader !== now.leader || was.configuration !== now.configuration) return true;
    if (was.commit !== now.commit && now.configuration.index > was.commit) return true;
    if (was.durable.removed !== now.durable.removed) return true;
  }
  if (before.view?.connected.length !== after.view?.connected.length) return true;
  return havePeersChanged(before.status.peers, after.status.peers) || hasGossipChanged(before, after);
}

function hasGossipChanged(before: ControllerState, after: ControllerState): boolean {
  const was = before.membership.gossip.entries;
  const now = after.membership.gossip.entries;
  if (was === now) return false;
  if (was.length !== now.length) return true;
  for (let at = 0; at < now.length; at += 1) {
    if (was[at]?.update !== now[at]?.update) return true;
  }
  return false;
}
