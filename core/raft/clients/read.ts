import type { Micros } from '../../process/process.ts';
import { startRound } from '../replication/replicate.ts';
import { withReads, withRole } from '../state/constructors.ts';
import { holdsLease } from '../state/observers.ts';
import { quorumRound } from '../state/quorum.ts';
import { refuse } from '../state/step-down.ts';
import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftRequest } from '../types/request.ts';
import { NO_INDEX } from '../types/sentinels.ts';
import type { PendingRead, RaftState } from '../types/state.ts';

/** The value of `PendingRead.round` while no heartbeat round has been started to confirm the read. */
const UNCONFIRMED = -1;
/**
 * The value of `PendingRead.round` for a read that the lease confirms. It is below every real round, so the
 * read waits for none.
 */
const BY_LEASE = 0;

type Read<M extends MachineTypes> = Extract<RaftRequest<M>, { kind: 'read' }>;

/**
 * Handles a linearizable read (dissertation, 6.4). The leader records its commit index as the read index,
 * confirms its leadership by its lease or by a heartbeat round, and responds once the read index is applied.
 */
export function onRead<M extends MachineTypes>(
  state: RaftState<M>,
  id: number,
  read: Read<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  if (role.kind !== 'leader') {
    refuse(out, id, read.tag, 'NOT_LEADER', state.leader);
    return state;
  }
  if (role.reads.length >= state.fixed.options.maxPending) {
    refuse(out, id, read.tag, 'BUSY', state.leader);
    return state;
  }
  if (state.commit < role.firstIndex) {
    // A new leader knows which entries are committed only once it has committed an entry of its own term
    // (paper, section 8). Until then, its commit index may be too low to serve as the read index.
    return withRole(state, withReads(role, [...role.reads, pendingRead(id, read, NO_INDEX, UNCONFIRMED)]));
  }
  if (state.fixed.options.reads === 'lease' && holdsLease(state, now)) {
    const waiting = withReads(role, [...role.reads, pendingRead(id, read, state.commit, BY_LEASE)]);
    return serveReads(withRole(state, waiting), out);
  }
  // Only responses to messages sent after the read arrived prove that no other leader was elected before it.
  const started = startRound(state, role, now, out);
  const waiting = withReads(started, [...role.reads, pendingRead(id, read, state.commit, started.round)]);
  return serveReads(withRole(state, waiting), out);
}

function pendingRead<M extends MachineTypes>(
  request: number,
  read: Read<M>,
  index: LogIndex,
  round: number,
): PendingRead<M> {
  return { request, tag: read.tag, query: read.query, index, round };
}

/**
 * Called when the commit index has advanced from `before`: assigns a read index to reads that waited for the first
 * commit of this term, and serves those that are ready.
 */
export function releaseReads<M extends MachineTypes>(
  state: RaftState<M>,
  before: LogIndex,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  assert(role.kind === 'leader', 'only a leader has reads');
  if (role.reads.length === 0) return state;
  if (before >= role.firstIndex || state.commit < role.firstIndex) return serveReads(state, out);
  const byLease = state.fixed.options.reads === 'lease' && holdsLease(state, now);
  const started = byLease ? role : startRound(state, role, now, out);
  const round = byLease ? BY_LEASE : started.round;
  const reads = role.reads.map((read): PendingRead<M> => {
    return { request: read.request, tag: read.tag, query: read.query, index: state.commit, round };
  });
  return serveReads(withRole(state, withReads(started, reads)), out);
}

/** Responds to the pending reads for which leadership is confirmed and whose read index has been applied. */
export function serveReads<M extends MachineTypes>(state: RaftState<M>, out: RaftOutbox<M>): RaftState<M> {
  const role = state.role;
  if (role.kind !== 'leader' || role.reads.length === 0) return state;
  const confirmed = quorumRound(state.configuration, role.progress, state.fixed.self, role.round);
  const remaining: PendingRead<M>[] = [];
  for (const read of role.reads) {
    if (read.round === UNCONFIRMED || read.round > confirmed || read.index > state.replica.applied) {
      remaining.push(read);
      continue;
    }
    const result = state.fixed.machine.query(state.replica.machine, read.query);
    out.respond(read.request, {
      kind: 'answer',
      tag: read.tag,
      index: state.replica.applied,
      answer: result,
    });
  }
  return remaining.length === role.reads.length ? state : withRole(state, withReads(role, remaining));
}
