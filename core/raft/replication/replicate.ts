import type { Micros, NodeId } from '../../process/process.ts';
import { NO_INFLIGHT, makeLeader, makeProgress } from '../state/constructors.ts';
import { entriesFrom, lastIndex, termAt } from '../state/log-view.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Log, Snapshot, Term } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { AppendRequest } from '../types/message.ts';
import type { RaftOptions } from '../types/options.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { NEVER } from '../types/sentinels.ts';
import type { Leader, Progress, RaftState } from '../types/state.ts';

/** The values common to all messages that a leader sends in one step. */
export interface Dispatch<M extends MachineTypes> {
  readonly options: RaftOptions;
  readonly term: Term;
  readonly round: number;
  readonly sentAt: Micros;
  /** May be ahead of what the leader itself has made durable: peers may store an entry before their leader does. */
  readonly log: Log<M>;
  readonly snapshot: Snapshot<M>;
  readonly commit: LogIndex;
}

/** A dispatch of the state's own log, in the current round. */
export function dispatchOf<M extends MachineTypes>(
  state: RaftState<M>,
  round: number,
  now: Micros,
): Dispatch<M> {
  return {
    options: state.fixed.options,
    term: state.durable.term,
    round,
    sentAt: now,
    log: state.durable.log,
    snapshot: state.durable.snapshot,
    commit: state.commit,
  };
}

const NO_ENTRIES: readonly never[] = [];

function sendAppend<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  id: NodeId,
  peer: Progress,
  { prevIndex, prevTerm, entries }: Pick<AppendRequest<M>, 'prevIndex' | 'prevTerm' | 'entries'>,
  out: RaftOutbox<M>,
): void {
  out.send(id, {
    kind: 'append',
    term: dispatch.term,
    to: peer.incarnation,
    round: dispatch.round,
    sentAt: dispatch.sentAt,
    prevIndex,
    prevTerm,
    entries,
    commit: dispatch.commit,
  });
}

/**
 * Sends a heartbeat to every peer. In `probe` mode it is the next probe, without entries. Otherwise its `prevIndex`
 * is the last entry known to match, so that messages still in flight cannot cause a rejection.
 */
function broadcastHeartbeat<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  progress: readonly (Progress | undefined)[],
  out: RaftOutbox<M>,
): readonly (Progress | undefined)[] {
  let changed: (Progress | undefined)[] | null = null;
  for (let id = 0; id < progress.length; id += 1) {
    const peer = progress[id];
    if (peer === undefined) continue;
    const after = sendHeartbeat(dispatch, id, peer, out);
    if (after === peer) continue;
    if (changed === null) changed = progress.slice();
    changed[id] = after;
  }
  return changed ?? progress;
}

function sendHeartbeat<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  id: NodeId,
  peer: Progress,
  out: RaftOutbox<M>,
): Progress {
  const log = dispatch.log;
  if (peer.mode === 'snapshot' && dispatch.sentAt - peer.sentAt >= dispatch.options.heartbeatTimeout) {
    return sendSnapshot(dispatch, id, peer, out);
  }
  if (peer.mode === 'probe' && peer.next <= log.baseIndex) return sendSnapshot(dispatch, id, peer, out);
  const agreed = peer.mode === 'probe' ? peer.next - 1 : peer.match;
  // Terms in the compacted prefix are unknown, but index 0 always matches.
  if (agreed < log.baseIndex)
    sendAppend(dispatch, id, peer, { prevIndex: 0, prevTerm: 0, entries: NO_ENTRIES }, out);
  else
    sendAppend(
      dispatch,
      id,
      peer,
      { prevIndex: agreed, prevTerm: termAt(log, agreed), entries: NO_ENTRIES },
      out,
    );
  return peer;
}

/** The last index that the peer may be sent now. */
function sendableUpTo<M extends MachineTypes>(log: Log<M>, peer: Progress): LogIndex {
  return peer.membershipChange?.kind === 'withheld' ? peer.membershipChange.before - 1 : lastIndex(log);
}

/** Sends a probe: tests whether the logs match before `next`, and includes entries in case they do. */
export function probe<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  id: NodeId,
  peer: Progress,
  next: LogIndex,
  out: RaftOutbox<M>,
): Progress {
  const log = dispatch.log;
  if (next <= log.baseIndex) return sendSnapshot(dispatch, id, peer, out);
  const room = Math.max(0, sendableUpTo(log, peer) + 1 - next);
  const entries = entriesFrom(log, next, Math.min(room, dispatch.options.maxAppendEntries));
  sendAppend(dispatch, id, peer, { prevIndex: next - 1, prevTerm: termAt(log, next - 1), entries }, out);
  return makeProgress({
    incarnation: peer.incarnation,
    mode: 'probe',
    match: peer.match,
    next,
    inflight: NO_INFLIGHT,
    window: peer.window,
    ackedRound: peer.ackedRound,
    ackedSentAt: peer.ackedSentAt,
    sentAt: dispatch.sentAt,
    since: dispatch.sentAt,
    membershipChange: peer.membershipChange,
  });
}

/** Sends as many appends as the window allows to a peer in `replicate`; does nothing in other modes. */
export function sendAppends<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  id: NodeId,
  peer: Progress,
  out: RaftOutbox<M>,
): Progress {
  const log = dispatch.log;
  const { maxInflight, maxAppendEntries } = dispatch.options;
  const window = peer.window ?? maxInflight;
  const last = sendableUpTo(log, peer);
  if (peer.mode !== 'replicate' || peer.next > last || peer.inflight.length >= window) return peer;
  if (peer.next <= log.baseIndex) return sendSnapshot(dispatch, id, peer, out);
  const inflight = peer.inflight.slice();
  let next = peer.next;
  while (next <= last && inflight.length < window) {
    const entries = entriesFrom(log, next, Math.min(last + 1 - next, maxAppendEntries));
    sendAppend(dispatch, id, peer, { prevIndex: next - 1, prevTerm: termAt(log, next - 1), entries }, out);
    next += entries.length;
    inflight.push(next - 1);
  }
  return makeProgress({
    incarnation: peer.incarnation,
    mode: 'replicate',
    match: peer.match,
    next,
    inflight,
    window: peer.window,
    ackedRound: peer.ackedRound,
    ackedSentAt: peer.ackedSentAt,
    sentAt: peer.inflight.length === 0 ? dispatch.sentAt : peer.sentAt,
    since: peer.since,
    membershipChange: peer.membershipChange,
  });
}

/** Sends new entries to peers in `replicate`, and a first probe to peers that have been sent nothing yet. */
export function sendNew<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  progress: readonly (Progress | undefined)[],
  out: RaftOutbox<M>,
): readonly (Progress | undefined)[] {
  const changed = progress.slice();
  for (let id = 0; id < changed.length; id += 1) {
    const peer = changed[id];
    if (peer === undefined) continue;
    changed[id] =
      peer.mode === 'probe' && peer.sentAt === NEVER
        ? probe(dispatch, id, peer, peer.next, out)
        : sendAppends(dispatch, id, peer, out);
  }
  return changed;
}

/** Sends the latest snapshot: the entry that the peer needs is compacted. */
export function sendSnapshot<M extends MachineTypes>(
  dispatch: Dispatch<M>,
  id: NodeId,
  peer: Progress,
  out: RaftOutbox<M>,
): Progress {
  const snapshot = dispatch.snapshot;
  out.send(id, {
    kind: 'snapshot',
    term: dispatch.term,
    to: peer.incarnation,
    round: dispatch.round,
    sentAt: dispatch.sentAt,
    snapshot,
  });
  return makeProgress({
    incarnation: peer.incarnation,
    mode: 'snapshot',
    match: peer.match,
    next: snapshot.index + 1,
    inflight: NO_INFLIGHT,
    window: peer.window,
    ackedRound: peer.ackedRound,
    ackedSentAt: peer.ackedSentAt,
    sentAt: dispatch.sentAt,
    since: dispatch.sentAt,
    membershipChange: peer.membershipChange,
  });
}

/** Sends the next heartbeat round to all peers, and returns the updated role. */
export function startRound<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  now: Micros,
  out: RaftOutbox<M>,
): Leader<M> {
  const round = role.round + 1;
  return makeLeader({
    progress: broadcastHeartbeat(dispatchOf(state, round, now), role.progress, out),
    firstIndex: role.firstIndex,
    electedAt: role.electedAt,
    round,
    quorumSentAt: role.quorumSentAt,
    transfer: role.transfer,
    leaseForfeited: role.leaseForfeited,
    proposals: role.proposals,
    reads: role.reads,
  });
}
