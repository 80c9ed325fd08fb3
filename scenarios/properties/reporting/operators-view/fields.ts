import { isOnline, listMembers } from '../../../../core/controller/index.ts';
import type { ControllerSettings, ControllerState } from '../../../../core/controller/index.ts';
import { havePeersChanged } from '../../../nodes/raft-cluster/state-parts.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { Checker } from '../../checker.ts';
import type { NodeState, Response } from '../../cluster.ts';
import { updateAbout } from '../../discovery/gossip-rules.ts';
import { memberOf, settledConfiguration } from '../../tracking/log-reading.ts';

/** The version that OpenZiti shows for a disconnected peer. */
const NOT_CONNECTED = '<not connected>';

/**
 * Checks listed-fields: each field of a controller's lists agrees with that controller's state, and with the real
 * settings of the listed node. No fault exempts it, but the address of a node that has never run is not compared.
 */
export class ListedFields extends Checker {
  readonly stepsOf = [];
  /** By node: its settings, once it has run. */
  readonly settings: (ControllerSettings | undefined)[] = [];

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    if (before === undefined) this.settings[node] = asController(after)?.fixed.settings;
  }

  /** Checks the member list, after a step that may have changed it. */
  checkMembers(node: number, state: ControllerState): void {
    const listed = listMembers(state);
    if (listed.length > 0) this.report.exercise('listed-fields');
    const configuration = settledConfiguration(state);
    for (const line of listed) {
      const { id } = line;
      const [isSelf, peer, truth] = [id === node, state.status.peers[id], this.settings[id]];
      const isMember = memberOf(configuration, id) !== undefined;
      const isPresent = isSelf || (isMember ? peer?.online === true : isConnected(state, id));
      const wasHeard = isSelf || (peer?.heardSentAt ?? -1) >= 0;
      const check = this.checkerOf(node, line);
      check('addr', isSelf || isLocated(state, id) ? (truth?.address ?? line.addr) : '');
      check('isLeader', state.raft.leader === id);
      check('version', isPresent ? truth?.version : NOT_CONNECTED);
      check('isConnected', isPresent);
      check('isPreferredLeader', wasHeard && truth?.preferredLeader === true);
      check('isSelf', isSelf);
      check('raftConnCount', isPresent && !isSelf && isMember ? 1 : 0);
    }
  }

  /** Checks a response to `list controllers`. */
  onRespond(node: number, _id: number, body: Response): void {
    const state = body.kind === 'controllers' ? asController(this.view.state(node)) : undefined;
    if (body.kind !== 'controllers' || state === undefined) return;
    this.report.exercise('listed-fields');
    const [{ raft, status }, members] = [state, listMembers(state)];
    for (const line of body.controllers) {
      const { id } = line;
      const member = members.find((each) => each.id === id);
      const [record, entry] = [raft.replica.machine.status[id], memberOf(settledConfiguration(state), id)];
      const check = this.checkerOf(node, { ...line, advertised: line.advertised.preferred });
      check('incarnation', entry?.incarnation);
      check('suffrage', entry?.suffrage);
      check('isSelf', id === node);
      check('isLeader', id === raft.leader);
      check('isVoter', member?.isVoter);
      check('isPreferredLeader', member?.isPreferredLeader);
      check('advertised', member?.isPreferredLeader);
      check('online', isOnline(status, node, id));
      check('local', id === node || status.peers[id]?.online === true);
      check('cluster', record?.incarnation === entry?.incarnation && record?.online === true);
    }
  }

  private checkerOf<Line extends { id: number }>(node: number, line: Line) {
    return (field: keyof Line & string, due: unknown): void => {
      if (line[field] === due) return;
      const format = (value: unknown): string => `${field} ${String(value)} of ${this.name(line.id)}`;
      const detail = { expected: format(due), seen: format(line[field]) };
      this.blame('listed-fields', node, 'lists something other than the actual state', detail);
    };
  }
}

/** Returns whether a controller has learned another node's address, from the log, the initial configuration or gossip. */
export function isLocated({ raft, membership }: ControllerState, id: number): boolean {
  if (raft.replica.machine.bound[id] !== undefined) return true;
  const initialMembers = membership.bootstrap.durable.decided?.founders ?? [];
  if (initialMembers.some(({ node }) => node === id)) return true;
  return membership.gossip.entries.some(({ update }) => update.node === id);
}

/** Returns whether a controller has monitored a member for less than the base timeout at its local time `at`. */
export function isNewMember({ status, fixed }: ControllerState, id: number, at: number): boolean {
  const peer = status.peers[id];
  return peer !== undefined && at < peer.awaitedAt + fixed.settings.heartbeat.baseTimeout;
}

/**
 * Returns whether a controller should consider another node connected. It uses heartbeats for members, and
 * gossip for other nodes. A new member that is not online yet keeps its previous state.
 */
export function isConnected(state: ControllerState, id: number): boolean {
  const { raft, status, view } = state;
  if (id === raft.fixed.self) return false;
  const peer = status.peers[id];
  if (peer?.online === false && isNewMember(state, id, status.pace.beatAt))
    return view?.connected.some((each) => each.id === id) === true;
  return peer?.online ?? updateAbout(id, state)?.standing === 'alive';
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
  return (
    was !== now && (was.length !== now.length || now.some(({ update }, at) => was[at]?.update !== update))
  );
}
