import { makeDurable, makeState } from '../state/constructors.ts';
import { compactUpTo, termAt } from '../state/log-view.ts';
import { configurationAt } from '../state/members.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Durable, Log, Snapshot } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftState, Replica } from '../types/state.ts';

/**
 * Returns the persistent state with the given fields replaced, and with a new snapshot once enough entries
 * are applied (paper, section 7). The snapshot is included in a save that is needed anyway, so it never costs
 * an extra one.
 */
export function withLog<M extends MachineTypes>(
  { fixed, replica, durable }: RaftState<M>,
  { term, vote, log, removed }: Pick<Durable<M>, 'term' | 'vote' | 'log' | 'removed'>,
): Durable<M> {
  const applied = replica.applied;
  if (applied - durable.snapshot.index < fixed.options.snapshotThreshold) {
    return makeDurable({
      incarnation: durable.incarnation,
      term,
      vote,
      log,
      snapshot: durable.snapshot,
      removed,
    });
  }
  const snapshot = snapshotOf(replica, durable, log);
  const base = Math.max(log.baseIndex, applied - fixed.options.trailingLogs);
  return makeDurable({
    incarnation: durable.incarnation,
    term,
    vote,
    log: compactUpTo(log, base),
    snapshot,
    removed,
  });
}

/**
 * Takes a snapshot before one is due, and discards the log up to index `base`, or up to the last applied
 * entry if that is lower.
 */
export function compact<M extends MachineTypes>(
  state: RaftState<M>,
  base: LogIndex,
  out: RaftOutbox<M>,
): RaftState<M> {
  const { replica, durable: before } = state;
  const last = Math.min(base, replica.applied);
  if (before.removed || last <= before.log.baseIndex) return state;
  const snapshot = snapshotOf(replica, before, before.log);
  const durable = makeDurable({ ...before, log: compactUpTo(before.log, last), snapshot });
  saveLog(before, durable, out);
  return makeState({ ...state, durable });
}

function snapshotOf<M extends MachineTypes>(
  replica: Replica<M>,
  durable: Durable<M>,
  log: Log<M>,
): Snapshot<M> {
  const applied = replica.applied;
  return {
    index: applied,
    term: termAt(log, applied),
    configuration: configurationAt(log, durable.snapshot, applied),
    machine: replica.machine,
    sessions: replica.sessions,
  };
}

/** Saves the state that `withLog` built, and emits a note if it has a new snapshot. */
export function saveLog<M extends MachineTypes>(
  before: Durable<M>,
  durable: Durable<M>,
  out: RaftOutbox<M>,
): void {
  out.save(durable);
  if (durable.snapshot !== before.snapshot) out.note({ kind: 'compacted', index: durable.snapshot.index });
}
