import { listMembers } from '../../../core/controller/index.ts';
import type { ControllerState, ListedMember } from '../../../core/controller/index.ts';
import { haveTurned } from '../../raft-cluster/state-parts.ts';
import type { View } from '../cluster.ts';
import { memberOf, settledConfiguration } from '../log-reading.ts';

/** OpenZiti's word for the version of a peer that is away. */
const NOT_CONNECTED = '<not connected>';

/** A field of a list that is wrong. */
interface WrongField {
  readonly id: number;
  readonly expected: string;
  readonly seen: string;
}

/** What is true of each controller, from its own settings: what the lists of the others must say of it. */
export class TrueFields {
  private readonly view: View;
  private readonly settings: (ControllerState['fixed']['settings'] | undefined)[] = [];

  constructor(view: View) {
    this.view = view;
  }

  /** A controller starts, with these settings. */
  started(node: number, state: ControllerState): void {
    this.settings[node] = state.fixed.settings;
  }

  /** The version that a controller runs; undefined for one that has never run. */
  versionOf(node: number): string | undefined {
    return this.settings[node]?.version;
  }

  /** The first field of a controller's list that is wrong; undefined if none is, null if the list is empty. */
  wrongIn(state: ControllerState): WrongField | undefined | null {
    const listed = listMembers(state);
    if (listed.length === 0) return null;
    const configuration = settledConfiguration(state);
    for (const line of listed) {
      const { id } = line;
      const isSelf = id === state.raft.fixed.self;
      const there = isSelf || isConnected(state, id);
      const truth = this.settings[id];
      // The settings of a node that has never run are unknown; only a founder's charter may have its address.
      const address = truth === undefined ? line.addr : truth.address;
      const heard = isSelf || (state.status.peers[id]?.heardSentAt ?? -1) >= 0;
      const connections = there && !isSelf && memberOf(configuration, id) !== undefined ? 1 : 0;
      const wrong =
        this.differs(id, 'addr', line.addr, isSelf || isLocated(state, id) ? address : '') ??
        this.differs(id, 'isLeader', line.isLeader, state.raft.leader === id) ??
        this.differs(id, 'version', line.version, there ? truth?.version : NOT_CONNECTED) ??
        this.differs(id, 'isConnected', line.isConnected, there) ??
        this.differs(
          id,
          'isPreferredLeader',
          line.isPreferredLeader,
          heard && truth?.preferredLeader === true,
        ) ??
        this.differs(id, 'isSelf', line.isSelf, isSelf) ??
        this.differs(id, 'raftConnCount', line.raftConnCount, connections);
      if (wrong !== undefined) return wrong;
    }
    return undefined;
  }

  private differs(
    id: number,
    field: keyof ListedMember,
    seen: unknown,
    expected: unknown,
  ): WrongField | undefined {
    if (seen === expected) return undefined;
    const of = `of ${this.view.name(id)}`;
    return { id, expected: `${field} ${String(expected)} ${of}`, seen: `${field} ${String(seen)} ${of}` };
  }
}

/** Whether anything has told a controller where another is: the log, the charter of the founding, or the gossip. */
function isLocated({ raft, membership }: ControllerState, id: number): boolean {
  if (raft.replica.machine.bound[id] !== undefined) return true;
  const founders = membership.bootstrap.durable.decided?.founders ?? [];
  if (founders.some(({ node }) => node === id)) return true;
  return membership.gossip.entries.some(({ update }) => update.node === id);
}

/** Whether a controller has watched a member for too short a time to miss its heartbeats. `at` is of its own clock. */
export function isNewMember({ status, fixed }: ControllerState, id: number, at: number): boolean {
  const peer = status.peers[id];
  return peer !== undefined && at < peer.awaitedAt + fixed.settings.heartbeat.baseTimeout;
}

/**
 * Whether a controller is connected with another: as a member it sees that itself, of others it believes the gossip. A new
 * member that is not online yet stays what it was.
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

/** Whether anything that is reported to operators may have changed in this step. */
export function mayTell(before: ControllerState, after: ControllerState): boolean {
  const [was, now] = [before.raft, after.raft];
  if (was !== now) {
    if (was.leader !== now.leader || was.configuration !== now.configuration) return true;
    if (was.commit !== now.commit && now.configuration.index > was.commit) return true;
    if (was.durable.removed !== now.durable.removed) return true;
  }
  if (before.view?.connected.length !== after.view?.connected.length) return true;
  return haveTurned(before.status.peers, after.status.peers) || hasNews(before, after);
}

function hasNews(before: ControllerState, after: ControllerState): boolean {
  const [was, now] = [before.membership.gossip.entries, after.membership.gossip.entries];
  if (was === now) return false;
  if (was.length !== now.length) return true;
  for (let at = 0; at < now.length; at += 1) {
    if (was[at]?.update !== now[at]?.update) return true;
  }
  return false;
}
