import { FOLLOWER, makeDurable, makeState } from '../state/constructors.ts';
import { entryAt } from '../state/log-view.ts';
import { configurationAt, configurationOfEntry, wasRemoved } from '../state/members.ts';
import { refuse } from '../state/step-down.ts';
import type { Configuration } from '../types/configuration.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Log } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { NO_NODE } from '../types/sentinels.ts';
import type { RaftState } from '../types/state.ts';
import { APPLY, ELECTION, TRANSFER } from '../types/timers.ts';

/**
 * Returns whether advancing this follower's commit index to `commit` commits its own removal. `active` is the
 * latest configuration in `log`. Configurations from before a new member joined do not list it as removed.
 */
export function isRemovedBy<M extends MachineTypes>(
  state: RaftState<M>,
  log: Log<M>,
  active: Configuration,
  commit: LogIndex,
): boolean {
  if (active.index <= state.commit) return false;
  const committed = active.index <= commit ? active : configurationAt(log, state.durable.snapshot, commit);
  return wasRemoved(committed, state.fixed.self, state.durable.incarnation);
}

/**
 * Emits a log event for each configuration entry that is committed when the commit index advances from
 * `before` to `commit`. `active` is the latest configuration in the log.
 */
export function noteCommitted<M extends MachineTypes>(
  log: Log<M>,
  active: Configuration,
  before: LogIndex,
  commit: LogIndex,
  out: RaftOutbox<M>,
): void {
  if (active.index <= before) return;
  for (let index = Math.max(before, log.baseIndex) + 1; index <= commit; index += 1) {
    const entry = entryAt(log, index);
    if (entry.kind === 'configuration') {
      out.note({ kind: 'configuration', configuration: configurationOfEntry(entry, index), committed: true });
    }
  }
}

/**
 * Makes a removed member passive by stopping its timers and clearing its leader. Call this after the removal
 * is saved. `index` is the index of the configuration that removed the member.
 */
export function retire<M extends MachineTypes>(
  state: RaftState<M>,
  index: LogIndex,
  out: RaftOutbox<M>,
): RaftState<M> {
  out.clearTimer(ELECTION);
  out.clearTimer(APPLY);
  out.note({ kind: 'removed', index });
  const transfer = state.role.kind === 'follower' ? state.role.transfer : null;
  if (transfer !== null) {
    out.clearTimer(TRANSFER);
    refuse(out, transfer.request, transfer.tag, 'TRANSFER_FAILED', NO_NODE);
  }
  if (state.leader !== NO_NODE) out.note({ kind: 'leader-known', term: state.durable.term, leader: NO_NODE });
  return makeState({ ...state, role: FOLLOWER, leader: NO_NODE });
}

/** Returns the state with the persistent `removed` flag set. The caller must save it. */
export function asRemoved<M extends MachineTypes>(state: RaftState<M>): RaftState<M> {
  const before = state.durable;
  const durable = makeDurable({ ...before, removed: true });
  return makeState({ ...state, durable });
}
