import type { Micros, NodeId } from '../../process/process.ts';
import { serveReads } from '../clients/read.ts';
import { announceTransfer } from '../election/transfer.ts';
import { catchUp } from '../membership/membership.ts';
import {
  NO_INFLIGHT,
  makeLeader,
  makeProgress,
  makeState,
  withProgress,
  withRole,
} from '../state/constructors.ts';
import { lastIndex, lastIndexOfTerm } from '../state/log-view.ts';
import { laterQuorumSentAt } from '../state/quorum.ts';
import { onLaterTerm } from '../state/step-down.ts';
import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Log } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { AppendResponse } from '../types/message.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { NO_INDEX } from '../types/sentinels.ts';
import type { Leader, Progress, RaftState } from '../types/state.ts';
import { advanceCommit } from './commit.ts';
import { dispatchOf, probe, sendAppends, sendSnapshot } from './replicate.ts';
import { narrowed, widened } from './window.ts';

/**
 * Handles a response to AppendEntries or InstallSnapshot. Only responses from current members in the current term
 * count.
 */
export function onAppendResponse<M extends MachineTypes>(
  state: RaftState<M>,
  from: NodeId,
  message: AppendResponse,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  if (message.term > state.durable.term) return onLaterTerm(state, from, message, out);
  const role = state.role;
  if (role.kind !== 'leader' || message.term < state.durable.term) return state;
  const peer = role.progress[from];
  if (peer === undefined || peer.incarnation !== message.incarnation) return state;
  const after = message.success
    ? accepted(state, role, from, peer, message, now, out)
    : refused(state, role, from, peer, message, now, out);
  if (after === peer) return state;

  const progress = role.progress.slice();
  progress[from] = after;
  let contact = role.quorumSentAt;
  if (after.ackedSentAt > contact && peer.ackedSentAt <= contact) {
    contact = laterQuorumSentAt(state.configuration, progress, state.fixed.self, now, contact);
  }
  const heard = makeState({
    fixed: state.fixed,
    durable: state.durable,
    configuration: state.configuration,
    role: makeLeader({
      progress,
      firstIndex: role.firstIndex,
      electedAt: role.electedAt,
      round: role.round,
      quorumSentAt: contact,
      transfer: role.transfer,
      leaseForfeited: role.leaseForfeited,
      proposals: role.proposals,
      reads: role.reads,
    }),
    leader: state.leader,
    heardAt: state.heardAt,
    commit: state.commit,
    replica: state.replica,
  });
  const committed =
    after.match > peer.match && after.match > state.commit ? advanceCommit(heard, now, out) : heard;
  const served = role.reads.length === 0 ? committed : serveReads(committed, out);
  const announced = role.transfer === null ? served : announceTransfer(served, out);
  return after.membershipChange === null ? announced : advanceMembershipChange(announced, from, now, out);
}

/** The peer's progress, updated with the contact that the response proves; the same object if nothing changed. */
function contacted(
  peer: Progress,
  message: AppendResponse,
  {
    mode = peer.mode,
    match = peer.match,
    next = peer.next,
    inflight = peer.inflight,
    sentAt = peer.sentAt,
    since = peer.since,
  }: Partial<Pick<Progress, 'mode' | 'match' | 'next' | 'inflight' | 'sentAt' | 'since'>>,
): Progress {
  if (
    message.round <= peer.ackedRound &&
    message.sentAt <= peer.ackedSentAt &&
    mode === peer.mode &&
    match === peer.match &&
    next === peer.next &&
    inflight === peer.inflight &&
    sentAt === peer.sentAt &&
    since === peer.since
  ) {
    return peer;
  }
  return makeProgress({
    incarnation: peer.incarnation,
    mode,
    match,
    next,
    inflight,
    window: peer.window,
    ackedRound: message.round > peer.ackedRound ? message.round : peer.ackedRound,
    ackedSentAt: message.sentAt > peer.ackedSentAt ? message.sentAt : peer.ackedSentAt,
    sentAt,
    since,
    membershipChange: peer.membershipChange,
  });
}

/** The appends still in flight once everything up to `match` is acknowledged. */
function unanswered(inflight: readonly LogIndex[], match: LogIndex): readonly LogIndex[] {
  let answered = 0;
  while (answered < inflight.length && (inflight[answered] ?? match) <= match) answered += 1;
  if (answered === 0) return inflight;
  return answered === inflight.length ? NO_INFLIGHT : inflight.slice(answered);
}

/** Handles a success response: the logs match up to `message.index`. */
function accepted<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  from: NodeId,
  peer: Progress,
  message: AppendResponse,
  now: Micros,
  out: RaftOutbox<M>,
): Progress {
  const { mode, inflight } = peer;
  const match = message.index > peer.match ? message.index : peer.match;
  if (mode === 'replicate' && match === peer.match && inflight.length === 0) {
    return contacted(peer, message, { match });
  }
  const log = state.durable.log;
  assert(match <= lastIndex(log), 'no peer acknowledges more than the leader has');
  switch (mode) {
    case 'replicate': {
      const advanced = match > peer.match;
      // A message sent long after the oldest append in flight has a response, and that append has none.
      const lost = !advanced && isLongAfter(message, peer, state);
      const left = lost ? NO_INFLIGHT : unanswered(inflight, match);
      const next = lost || peer.next <= match ? match + 1 : peer.next;
      const sentAt = advanced ? now : peer.sentAt;
      const known = advanced ? widened(peer, inflight.length - left.length, state.fixed.options) : peer;
      const after = contacted(known, message, {
        match,
        next,
        inflight: left,
        sentAt,
        since: lost ? now : peer.since,
      });
      return next > lastIndex(log)
        ? after
        : sendAppends(dispatchOf(state, role.round, now), from, after, out);
    }
    case 'probe': {
      if (match < peer.next - 1) return contacted(peer, message, { match });
      const after = contacted(peer, message, {
        mode: 'replicate',
        match,
        next: match + 1,
        inflight: NO_INFLIGHT,
        sentAt: now,
        since: now,
      });
      return sendAppends(dispatchOf(state, role.round, now), from, after, out);
    }
    case 'snapshot': {
      if (match >= log.baseIndex) {
        const after = contacted(peer, message, {
          mode: 'replicate',
          match,
          next: match + 1,
          inflight: NO_INFLIGHT,
          sentAt: now,
          since: now,
        });
        return sendAppends(dispatchOf(state, role.round, now), from, after, out);
      }
      const after = contacted(peer, message, { match });
      // The snapshot was lost, or the peer has it but the log has since been compacted beyond it.
      return match >= peer.next - 1 || isLongAfter(message, peer, state)
        ? sendSnapshot(dispatchOf(state, role.round, now), from, after, out)
        : after;
    }
  }
}

/**
 * Whether the oldest unacknowledged message counts as lost, because this response is to one sent much later.
 */
function isLongAfter<M extends MachineTypes>(
  message: AppendResponse,
  peer: Progress,
  { fixed }: RaftState<M>,
): boolean {
  return message.sentAt >= peer.sentAt + 2 * fixed.options.heartbeatInterval;
}

/**
 * Handles a rejection: the logs differ at `message.index`, or the peer's is shorter. Moves `next` back as far as the
 * conflict hint allows (paper, end of 5.3).
 */
function refused<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  from: NodeId,
  peer: Progress,
  message: AppendResponse,
  now: Micros,
  out: RaftOutbox<M>,
): Progress {
  // Stale rejections are at or below `match`, or are not for the latest probe. Those of appends sent before the
  // current pipeline began are ignored too: each would restart the whole pipeline, and cause as many rejections
  // again.
  const timely =
    message.index > peer.match &&
    ((peer.mode === 'replicate' && message.sentAt >= peer.since) ||
      (peer.mode === 'probe' && message.index === peer.next - 1));
  if (!timely) {
    return contacted(peer, message, {});
  }
  const next = Math.max(peer.match + 1, Math.min(message.index, nextFromHint(state.durable.log, message)));
  const known = peer.mode === 'replicate' ? narrowed(peer, state.fixed.options) : peer;
  const after = contacted(known, message, {
    mode: 'probe',
    next,
    inflight: NO_INFLIGHT,
    sentAt: now,
    since: now,
  });
  return probe(dispatchOf(state, role.round, now), from, after, next, out);
}

/**
 * The index after the leader's last entry of the conflicting term, if it has one; else the peer's first index of that
 * term.
 */
function nextFromHint<M extends MachineTypes>(log: Log<M>, message: AppendResponse): LogIndex {
  if (message.conflictTerm === 0) return message.conflictIndex;
  const own = lastIndexOfTerm(log, message.conflictTerm);
  return own === NO_INDEX ? message.conflictIndex : own + 1;
}

/** Promotes a staging peer that has caught up, and drops a removed peer that has its removal entry. */
function advanceMembershipChange<M extends MachineTypes>(
  state: RaftState<M>,
  from: NodeId,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  if (role.kind !== 'leader') return state;
  const peer = role.progress[from];
  const membershipChange = peer?.membershipChange;
  if (peer === undefined || membershipChange === undefined || membershipChange === null) return state;
  if (membershipChange.kind === 'catching-up') return catchUp(state, from, now, out);
  const knows = membershipChange.kind === 'leaving' && peer.match >= membershipChange.index;
  return knows ? withRole(state, withProgress(role, role.progress.with(from, undefined))) : state;
}
