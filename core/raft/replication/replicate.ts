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
export interface SendContext<M extends MachineTypes> {
  readonly options: RaftOptions;
  readonly term: Term;
  readonly round: number;
  readonly sentAt: Micros;
  /**
   * The log from which entries are sent. It may be ahead of the leader's durable log, because peers may store
   * an entry before their leader does.
   */
  readonly log: Log<M>;
  readonly snapshot: Snapshot<M>;
  readonly commit: LogIndex;
}

/**
 * Collects the values that all messages of a leader's step share, such as its term, log and commit index, for
 * heartbeat round `round`.
 */
export function sendContextOf<M extends MachineTypes>(
  state: RaftState<M>,
  round: number,
  now: Micros,
): SendContext<M> {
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
  context: SendContext<M>,
  id: NodeId,
  peer: Progress,
  { prevIndex, prevTerm, entries }: Pick<AppendRequest<M>, 'prevIndex' | 'prevTerm' | 'entries'>,
  out: RaftOutbox<M>,
): void {
  out.send(id, {
    kind: 'append',
    term: context.term,
    to: peer.incarnation,
    round: context.round,
    sentAt: context.sentAt,
    prevIndex,
    prevTerm,
    entries,
    commit: context.commit,
  });
}

/**
 * Sends a heartbeat to every peer. In `probe` mode it is the next probe, without entries. Otherwise its `prevIndex`
 * is the last entry known to match, so that messages still in flight cannot cause a rejection.
 */
function broadcastHeartbeat<M extends MachineTypes>(
  context: SendContext<M>,
  progress: readonly (Progress | undefined)[],
  out: RaftOutbox<M>,
): readonly (Progress | undefined)[] {
  let changed: (Progress | undefined)[] | null = null;
  for (let id = 0; id < progress.length; id += 1) {
    const peer = progress[id];
    if (peer === undefined) continue;
    const after = sendHeartbeat(context, id, peer, out);
    if (after === peer) continue;
    if (changed === null) changed = progress.slice();
    changed[id] = after;
  }
  return changed ?? progress;
}

function sendHeartbeat<M extends MachineTypes>(
  context: SendContext<M>,
  id: NodeId,
  peer: Progress,
  out: RaftOutbox<M>,
): Progress {
  const log = context.log;
  if (peer.mode === 'snapshot' && context.sentAt - peer.sentAt >= context.options.heartbeatTimeout) {
    return sendSnapshot(context, id, peer, out);
  }
  if (peer.mode === 'probe' && peer.next <= log.baseIndex) return sendSnapshot(context, id, peer, out);
  const prevIndex = peer.mode === 'probe' ? peer.next - 1 : peer.match;
  // Terms in the compacted prefix are unknown, but index 0 always matches.
  if (prevIndex < log.baseIndex)
    sendAppend(context, id, peer, { prevIndex: 0, prevTerm: 0, entries: NO_ENTRIES }, out);
  else
    sendAppend(context, id, peer, { prevIndex, prevTerm: termAt(log, prevIndex), entries: NO_ENTRIES }, out);
  return peer;
}

/**
 * Returns the last log index that may be sent to the peer. That is the end of the log, unless an uncommitted
 * configuration removes or demotes this peer; then it is the index before that entry.
 */
function sendableUpTo<M extends MachineTypes>(log: Log<M>, peer: Progress): LogIndex {
  return peer.membershipChange?.kind === 'withheld' ? peer.membershipChange.before - 1 : lastIndex(log);
}

/** Sends a probe: tests whether the logs match before `next`, and includes entries in case they do. */
export function probe<M extends MachineTypes>(
  context: SendContext<M>,
  id: NodeId,
  peer: Progress,
  next: LogIndex,
  out: RaftOutbox<M>,
): Progress {
  const log = context.log;
  if (next <= log.baseIndex) return sendSnapshot(context, id, peer, out);
  const room = Math.max(0, sendableUpTo(log, peer) + 1 - next);
  const entries = entriesFrom(log, next, Math.min(room, context.options.maxAppendEntries));
  sendAppend(context, id, peer, { prevIndex: next - 1, prevTerm: termAt(log, next - 1), entries }, out);
  return makeProgress({
    ...peer,
    mode: 'probe',
    next,
    inflight: NO_INFLIGHT,
    sentAt: context.sentAt,
    since: context.sentAt,
  });
}

/**
 * Sends AppendEntries requests to a peer until it has been sent the whole log or the limit of requests in
 * flight is reached. Does nothing unless the peer is in `replicate` mode.
 */
export function sendAppends<M extends MachineTypes>(
  context: SendContext<M>,
  id: NodeId,
  peer: Progress,
  out: RaftOutbox<M>,
): Progress {
  const log = context.log;
  const { maxInflight, maxAppendEntries } = context.options;
  const window = peer.window ?? maxInflight;
  const last = sendableUpTo(log, peer);
  if (peer.mode !== 'replicate' || peer.next > last || peer.inflight.length >= window) return peer;
  if (peer.next <= log.baseIndex) return sendSnapshot(context, id, peer, out);
  const inflight = peer.inflight.slice();
  let next = peer.next;
  while (next <= last && inflight.length < window) {
    const entries = entriesFrom(log, next, Math.min(last + 1 - next, maxAppendEntries));
    sendAppend(context, id, peer, { prevIndex: next - 1, prevTerm: termAt(log, next - 1), entries }, out);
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
    sentAt: peer.inflight.length === 0 ? context.sentAt : peer.sentAt,
    since: peer.since,
    membershipChange: peer.membershipChange,
  });
}

/**
 * Sends new entries to peers in `replicate` mode, and a first probe to peers that have been sent nothing yet.
 */
export function sendNewEntries<M extends MachineTypes>(
  context: SendContext<M>,
  progress: readonly (Progress | undefined)[],
  out: RaftOutbox<M>,
): readonly (Progress | undefined)[] {
  const changed = progress.slice();
  for (let id = 0; id < changed.length; id += 1) {
    const peer = changed[id];
    if (peer === undefined) continue;
    changed[id] =
      peer.mode === 'probe' && peer.sentAt === NEVER
        ? probe(context, id, peer, peer.next, out)
        : sendAppends(context, id, peer, out);
  }
  return changed;
}

/**
 * Sends the latest snapshot to a peer that needs a compacted entry, and returns the peer's progress in
 * `snapshot` mode (paper, section 7).
 */
export function sendSnapshot<M extends MachineTypes>(
  context: SendContext<M>,
  id: NodeId,
  peer: Progress,
  out: RaftOutbox<M>,
): Progress {
  const snapshot = context.snapshot;
  out.send(id, {
    kind: 'snapshot',
    term: context.term,
    to: peer.incarnation,
    round: context.round,
    sentAt: context.sentAt,
    snapshot,
  });
  return makeProgress({
    ...peer,
    mode: 'snapshot',
    next: snapshot.index + 1,
    inflight: NO_INFLIGHT,
    sentAt: context.sentAt,
    since: context.sentAt,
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
    progress: broadcastHeartbeat(sendContextOf(state, round, now), role.progress, out),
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
