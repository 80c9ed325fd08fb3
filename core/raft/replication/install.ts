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
import { acceptAppend, rejectStaleTerm } from './append.ts';

/** Handles an InstallSnapshot request (paper, figure 13). */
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
    rejectStaleTerm(before, from, out);
    return state;
  }
  const snapshot = message.snapshot;
  // A snapshot at or below the commit index is not installed, because it would roll back the state machine.
  const installs = snapshot.index > state.commit;
  const isNewTerm = message.term > before.term;
  const log = installs ? logAfterSnapshot(before.log, snapshot) : before.log;
  const configuration = installs ? configurationAt(log, snapshot, lastIndex(log)) : state.configuration;
  const removed = installs && wasRemoved(snapshot.configuration, state.fixed.self, before.incarnation);

  let durable = before;
  if (installs || isNewTerm) {
    const vote = isNewTerm ? NO_VOTE : before.vote;
    const kept = installs ? snapshot : before.snapshot;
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
    state.leader === from && state.role.kind === 'follower' && !isNewTerm
      ? state.role
      : followLeader(state, from, message.term, out);
  if (installs) {
    out.note({ kind: 'snapshot-installed', index: snapshot.index, from });
    out.note({
      kind: 'configuration',
      configuration,
      committed: configuration.index <= snapshot.index,
    });
  }
  // An older snapshot is acknowledged with the commit index, because committed entries match the leader's
  // log.
  const commit = installs ? snapshot.index : state.commit;
  acceptAppend(durable, from, message, commit, out);
  const hasChanged =
    now !== state.heardAt || durable !== before || role !== state.role || from !== state.leader;
  if (!hasChanged) return state;
  const replica = installs
    ? { applied: snapshot.index, machine: snapshot.machine, sessions: snapshot.sessions }
    : state.replica;
  const updated = makeState({
    fixed: state.fixed,
    durable,
    configuration,
    role,
    leader: from,
    heardAt: now,
    commit,
    replica,
  });
  return removed ? retire(updated, snapshot.configuration.index, out) : updated;
}

/**
 * Returns the log that remains after a snapshot is installed. Later entries are kept only if the log has an
 * entry with the snapshot's index and term (paper, figure 13, steps 6 and 7).
 */
function logAfterSnapshot<M extends MachineTypes>(log: Log<M>, snapshot: Snapshot<M>): Log<M> {
  const { index, term } = snapshot;
  return index <= lastIndex(log) && termAt(log, index) === term
    ? compactUpTo(log, index)
    : emptyLog(index, term);
}
