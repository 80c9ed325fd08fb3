import type { Micros, NodeId } from '../../process/process.ts';
import { retire } from '../membership/removal.ts';
import { makeDurable, makeState } from '../state/constructors.ts';
import { compactUpTo, emptyLog, lastIndex, termAt } from '../state/log-view.ts';
import { configurationAt, wasRemoved } from '../state/members.ts';
import { followLeader } from '../state/step-down.ts';
import type { Log, Snapshot } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { SnapshotRequest } from '../types/message.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { NO_VOTE } from '../types/sentinels.ts';
import type { RaftState } from '../types/state.ts';
import { acceptAppend, refuseStale } from './append.ts';

/** InstallSnapshot, receiver's side (paper, figure 13). */
export function onSnapshot<M extends MachineTypes>(
  state: RaftState<M>,
  from: NodeId,
  message: SnapshotRequest<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const before = state.durable;
  if (message.to !== before.incarnation) return state;
  if (message.term < before.term) {
    refuseStale(before, from, out);
    return state;
  }
  const snapshot = message.snapshot;
  const news = snapshot.index > state.commit;
  const raised = message.term > before.term;
  const log = news ? logBehind(before.log, snapshot) : before.log;
  const configuration = news ? configurationAt(log, snapshot, lastIndex(log)) : state.configuration;
  const removed = news && wasRemoved(snapshot.configuration, state.fixed.self, before.incarnation);

  let durable = before;
  if (news || raised) {
    const vote = raised ? NO_VOTE : before.vote;
    const kept = news ? snapshot : before.snapshot;
    durable = makeDurable({
      incarnation: before.incarnation,
      term: message.term,
      vote,
      log,
      snapshot: kept,
      removed,
    });
    out.save(durable);
  }
  const role =
    state.leader === from && state.role.kind === 'follower' && !raised
      ? state.role
      : followLeader(state, from, message.term, out);
  if (news) {
    out.note({ kind: 'snapshot-installed', index: snapshot.index, from });
    out.note({
      kind: 'configuration',
      configuration,
      committed: configuration.index <= snapshot.index,
    });
  }
  // An older snapshot is not needed: the committed entries already match the leader's log.
  const commit = news ? snapshot.index : state.commit;
  acceptAppend(durable, from, message, commit, out);
  const newer = now !== state.heardAt || durable !== before || role !== state.role || from !== state.leader;
  if (!newer) return state;
  const replica = news
    ? { applied: snapshot.index, machine: snapshot.machine, sessions: snapshot.sessions }
    : state.replica;
  const heard = makeState({
    fixed: state.fixed,
    durable,
    configuration,
    role,
    leader: from,
    heardAt: now,
    commit,
    replica,
  });
  return removed ? retire(heard, snapshot.configuration.index, out) : heard;
}

/** The log after a snapshot: later entries are kept only if the log matches the snapshot's index and term. */
function logBehind<M extends MachineTypes>(log: Log<M>, snapshot: Snapshot<M>): Log<M> {
  const { index, term } = snapshot;
  return index <= lastIndex(log) && termAt(log, index) === term
    ? compactUpTo(log, index)
    : emptyLog(index, term);
}
