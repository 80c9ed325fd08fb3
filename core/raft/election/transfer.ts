import type { Micros, NodeId } from '../../process/process.ts';
import { FOLLOWER, withRole, withTransfer } from '../state/constructors.ts';
import { lastIndex } from '../state/log-view.ts';
import { hasVoter, memberWithId } from '../state/members.ts';
import { isVoter } from '../state/observers.ts';
import { refuse, stepDown } from '../state/step-down.ts';
import { assert } from '../types/invariant.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { TimeoutNow } from '../types/message.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftRequest } from '../types/request.ts';
import { NO_INDEX, NO_NODE } from '../types/sentinels.ts';
import type { Leader, RaftState } from '../types/state.ts';
import { TRANSFER } from '../types/timers.ts';
import { startElection } from './election.ts';

/** Handles a leadership transfer request (dissertation, 3.10). Proposals are refused until it succeeds or fails. */
export function onTransfer<M extends MachineTypes>(
  state: RaftState<M>,
  id: number,
  request: Extract<RaftRequest<M>, { kind: 'transfer' }>,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  const self = state.fixed.self;
  if (role.kind !== 'leader') {
    refuse(out, id, request.tag, 'NOT_LEADER', state.leader);
    return state;
  }
  if (role.transfer !== null) {
    refuse(out, id, request.tag, 'BUSY', self);
    return state;
  }
  const target = request.target ?? mostUpToDate(state, role);
  const incarnation = memberWithId(state.configuration, target)?.incarnation ?? 0;
  if (target === self || !hasVoter(state.configuration, target, incarnation)) {
    refuse(out, id, request.tag, 'INVALID_CHANGE', self);
    return state;
  }
  return beginTransfer(state, role, target, id, request.tag, out);
}

/**
 * Starts to transfer leadership to `target`, which must be another voter. The outcome is reported to
 * `request`, unless that is `NO_REQUEST`.
 */
export function beginTransfer<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  target: NodeId,
  request: number,
  tag: number,
  out: RaftOutbox<M>,
): RaftState<M> {
  const { electionTimeout } = state.fixed.options;
  out.setTimer(TRANSFER, electionTimeout, electionTimeout);
  out.note({ kind: 'transfer-started', term: state.durable.term, target });
  const transfer = { target, request, tag, announced: false };
  return announceTransfer(withRole(state, withTransfer(role, transfer, role.leaseForfeited)), out);
}

/**
 * Returns the voter with the highest match index, other than the leader itself, or `NO_NODE` if there is
 * none.
 */
export function mostUpToDate<M extends MachineTypes>(state: RaftState<M>, role: Leader<M>): NodeId {
  let best = NO_NODE;
  let match = NO_INDEX;
  for (const member of state.configuration.members) {
    if (member.suffrage !== 'voter' || member.id === state.fixed.self) continue;
    const peerMatch = role.progress[member.id]?.match ?? NO_INDEX;
    if (peerMatch <= match) continue;
    best = member.id;
    match = peerMatch;
  }
  return best;
}

/**
 * Sends TimeoutNow to the target of a leadership transfer, once the target has the whole log. From then on
 * another leader may exist, so the lease is forfeited.
 */
export function announceTransfer<M extends MachineTypes>(
  state: RaftState<M>,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  assert(role.kind === 'leader', 'only a leader transfers leadership');
  if (role.transfer === null || role.transfer.announced) return state;
  const { target, request, tag } = role.transfer;
  const peer = role.progress[target];
  if (peer === undefined || peer.match < lastIndex(state.durable.log)) return state;
  out.send(target, { kind: 'timeout-now', term: state.durable.term, to: peer.incarnation });
  return withRole(state, withTransfer(role, { target, request, tag, announced: true }, true));
}

/**
 * Handles the timeout of a leadership transfer. If no TimeoutNow was sent, this node stays leader. Otherwise
 * it has forfeited its lease, and steps down.
 */
export function onTransferTimer<M extends MachineTypes>(
  state: RaftState<M>,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  if (role.kind === 'follower' && role.transfer !== null) {
    refuse(out, role.transfer.request, role.transfer.tag, 'TRANSFER_FAILED', state.leader);
    return withRole(state, FOLLOWER);
  }
  if (role.kind !== 'leader' || role.transfer === null) return state;
  if (!role.transfer.announced) {
    refuse(out, role.transfer.request, role.transfer.tag, 'TRANSFER_FAILED', state.leader);
    return withRole(state, withTransfer(role, null, role.leaseForfeited));
  }
  return stepDown(state, role, 'transfer-failed', out);
}

/**
 * Handles TimeoutNow by starting an election in the next term at once, without a pre-vote (dissertation,
 * 3.10).
 */
export function onTimeoutNow<M extends MachineTypes>(
  state: RaftState<M>,
  message: TimeoutNow,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  // A TimeoutNow of an earlier term must be ignored, because the current leader has not given up its lease.
  if (message.to !== state.durable.incarnation || message.term < state.durable.term) return state;
  if (state.role.kind === 'leader' || state.role.kind === 'candidate' || !isVoter(state)) return state;
  return startElection(state, { term: message.term + 1, transfer: true }, now, out);
}
