import type { Micros, NodeId } from '../../process/process.ts';
import { serveReads } from '../clients/read.ts';
import { announceTransfer } from '../election/transfer.ts';
import { advanceCatchUp } from '../membership/membership.ts';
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
import type { Progress, RaftState } from '../types/state.ts';
import { advanceCommit } from './commit.ts';
import { probe, sendAppends, sendContextOf, sendSnapshot } from './replicate.ts';
import { growWindow, shrinkWindow } from './window.ts';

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
  // A response of a higher term deposes the leader (paper, 5.1). A response of a lower term describes another
  // leader's log, so it must not move the match index.
  if (message.term > state.durable.term) return onLaterTerm(state, from, message, out);
  const role = state.role;
  if (role.kind !== 'leader' || message.term < state.durable.term) return state;
  const peer = role.progress[from];
  if (peer === undefined || peer.incarnation !== message.incarnation) return state;
  const after = message.success
    ? onAppendAccepted(state, { from, peer, round: role.round }, message, now, out)
    : onAppendRejected(state, { from, peer, round: role.round }, message, now, out);
  if (after === peer) return state;

  const progress = role.progress.slice();
  progress[from] = after;
  // Quorum contact is measured by when the acknowledged requests were sent, not by when the responses
  // arrived. Only the send time is certain to precede the start of the voters' vote guards (dissertation,
  // 6.4.1).
  let contact = role.quorumSentAt;
  if (after.ackedSentAt > contact && peer.ackedSentAt <= contact) {
    contact = laterQuorumSentAt(state.configuration, progress, state.fixed.self, now, contact);
  }
  const updated = makeState({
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
    after.match > peer.match && after.match > state.commit ? advanceCommit(updated, now, out) : updated;
  const served = role.reads.length === 0 ? committed : serveReads(committed, out);
  const announced = announceTransfer(served, out);
  return after.membershipChange === null ? announced : advanceMembershipChange(announced, from, now, out);
}

/**
 * Returns the peer's progress with the given fields changed, and with the round and send time that the
 * response acknowledges. Neither of those moves backwards. Returns the same object if nothing changed.
 */
function updateProgress(
  peer: Progress,
  message: AppendResponse,
  {
    mode,
    match,
    next,
    inflight,
    sentAt,
    since,
  }: Pick<Progress, 'mode' | 'match' | 'next' | 'inflight' | 'sentAt' | 'since'>,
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

/** Returns the appends that are still in flight once all entries up to `match` are acknowledged. */
function remainingInflight(inflight: readonly LogIndex[], match: LogIndex): readonly LogIndex[] {
  let acknowledged = 0;
  while (acknowledged < inflight.length && (inflight[acknowledged] ?? match) <= match) acknowledged += 1;
  if (acknowledged === 0) return inflight;
  return acknowledged === inflight.length ? NO_INFLIGHT : inflight.slice(acknowledged);
}

/** The peer that has responded, its progress before the response, and the leader's heartbeat round. */
interface Responder {
  readonly from: NodeId;
  readonly peer: Progress;
  readonly round: number;
}

/**
 * Handles a success response, which shows that the logs match up to `message.index`. Sends further entries if
 * possible, and returns the peer's new progress.
 */
function onAppendAccepted<M extends MachineTypes>(
  state: RaftState<M>,
  { from, peer, round }: Responder,
  message: AppendResponse,
  now: Micros,
  out: RaftOutbox<M>,
): Progress {
  const { mode, inflight } = peer;
  // Responses can be reordered, so the match index only ever increases (paper, figure 2).
  const match = message.index > peer.match ? message.index : peer.match;
  if (mode === 'replicate' && match === peer.match && inflight.length === 0)
    return updateProgress(peer, message, peer);
  const log = state.durable.log;
  assert(match <= lastIndex(log), 'no peer acknowledges more than the leader has');
  switch (mode) {
    case 'replicate': {
      const advanced = match > peer.match;
      // The appends in flight count as lost if the peer has responded to a much later message without
      // acknowledging them.
      const lost = !advanced && indicatesLoss(message, peer, state);
      const remaining = lost ? NO_INFLIGHT : remainingInflight(inflight, match);
      const next = lost || peer.next <= match ? match + 1 : peer.next;
      const sentAt = advanced ? now : peer.sentAt;
      const resized = advanced
        ? growWindow(peer, inflight.length - remaining.length, state.fixed.options)
        : peer;
      const after = updateProgress(resized, message, {
        mode: peer.mode,
        match,
        next,
        inflight: remaining,
        sentAt,
        since: lost ? now : peer.since,
      });
      return next > lastIndex(log) ? after : sendAppends(sendContextOf(state, round, now), from, after, out);
    }
    case 'probe': {
      if (match < peer.next - 1) return updateProgress(peer, message, { ...peer, match });
      const after = updateProgress(peer, message, {
        mode: 'replicate',
        match,
        next: match + 1,
        inflight: NO_INFLIGHT,
        sentAt: now,
        since: now,
      });
      return sendAppends(sendContextOf(state, round, now), from, after, out);
    }
    case 'snapshot': {
      if (match >= log.baseIndex) {
        const after = updateProgress(peer, message, {
          mode: 'replicate',
          match,
          next: match + 1,
          inflight: NO_INFLIGHT,
          sentAt: now,
          since: now,
        });
        return sendAppends(sendContextOf(state, round, now), from, after, out);
      }
      const after = updateProgress(peer, message, { ...peer, match });
      // The snapshot was lost, or the peer has it but the log has since been compacted beyond it.
      return match >= peer.next - 1 || indicatesLoss(message, peer, state)
        ? sendSnapshot(sendContextOf(state, round, now), from, after, out)
        : after;
    }
  }
}

/**
 * Returns whether this response is to a message sent at least two heartbeat intervals after the oldest
 * unacknowledged one, which then counts as lost.
 */
function indicatesLoss<M extends MachineTypes>(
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
function onAppendRejected<M extends MachineTypes>(
  state: RaftState<M>,
  { from, peer, round }: Responder,
  message: AppendResponse,
  now: Micros,
  out: RaftOutbox<M>,
): Progress {
  // A rejection at `match` still matters while appends are in flight: the oldest of them has overtaken its
  // predecessor, whose acknowledgement has in turn overtaken the rejection.
  const isUnacknowledged =
    message.index > peer.match || (message.index === peer.match && peer.inflight.length > 0);
  // Stale rejections are for acknowledged entries, or are not for the latest probe. Those of appends sent before
  // the current pipeline began are ignored too: each would restart the whole pipeline, and cause as many
  // rejections again.
  const isCurrent =
    isUnacknowledged &&
    ((peer.mode === 'replicate' && message.sentAt >= peer.since) ||
      (peer.mode === 'probe' && message.index === peer.next - 1));
  if (!isCurrent) {
    return updateProgress(peer, message, peer);
  }
  const next = Math.max(peer.match + 1, Math.min(message.index, nextFromHint(state.durable.log, message)));
  const resized = peer.mode === 'replicate' ? shrinkWindow(peer, state.fixed.options) : peer;
  const after = updateProgress(resized, message, {
    mode: 'probe',
    match: peer.match,
    next,
    inflight: NO_INFLIGHT,
    sentAt: now,
    since: now,
  });
  return probe(sendContextOf(state, round, now), from, after, next, out);
}

/**
 * Returns the next index to probe, according to a rejection's conflict hint. This is the index after the
 * leader's last entry of the conflicting term, or the peer's first index of that term if the leader has no
 * such entry.
 */
function nextFromHint<M extends MachineTypes>(log: Log<M>, message: AppendResponse): LogIndex {
  if (message.conflictTerm === 0) return message.conflictIndex;
  const lastOfTerm = lastIndexOfTerm(log, message.conflictTerm);
  return lastOfTerm === NO_INDEX ? message.conflictIndex : lastOfTerm + 1;
}

/**
 * Advances a peer's membership change after its response. A peer that is to become a voter is promoted once
 * it has caught up. Replication to a removed peer stops once it has the entry that removes it.
 */
function advanceMembershipChange<M extends MachineTypes>(
  state: RaftState<M>,
  from: NodeId,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  assert(role.kind === 'leader', 'a response of its own term does not depose a leader');
  const peer = role.progress[from];
  const membershipChange = peer?.membershipChange;
  if (peer === undefined || membershipChange === undefined || membershipChange === null) return state;
  if (membershipChange.kind === 'catching-up') return advanceCatchUp(state, from, now, out);
  const hasRemovalEntry = membershipChange.kind === 'leaving' && peer.match >= membershipChange.index;
  return hasRemovalEntry ? withRole(state, withProgress(role, role.progress.with(from, undefined))) : state;
}
