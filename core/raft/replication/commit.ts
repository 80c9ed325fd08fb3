import type { Micros } from '../../process/process.ts';
import { assert } from '../types/invariant.ts';
import { applyCommitted } from './apply.ts';
import { makeState } from '../state/constructors.ts';
import { lastIndex } from '../state/log-view.ts';
import type { MachineTypes } from '../types/machine.ts';
import { onConfigurationCommit } from '../membership/configuration-commit.ts';
import { quorumHoldsMore, quorumMatch } from '../state/quorum.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { releaseReads } from '../clients/read.ts';
import type { RaftState } from '../types/state.ts';

/**
 * Commits the entries that a quorum of the active configuration holds, if the last is of the leader's own term
 * (paper, 5.4.2). The leader counts its own log as durable, because no input is handled before the previous step's
 * save completes. A step that saves must therefore call this after the save.
 */
export function advanceCommit<M extends MachineTypes>(
  state: RaftState<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  assert(role.kind === 'leader', 'only a leader counts replicas');
  const own = lastIndex(state.durable.log);
  // Most responses do not complete a quorum, and counting detects that more cheaply than computing the
  // quorum's index.
  if (!quorumHoldsMore(state.configuration, role.progress, state.fixed.self, own, state.commit)) return state;
  const index = quorumMatch(state.configuration, role.progress, state.fixed.self, own);
  // An entry of an earlier term can still be overwritten although a majority holds it (paper, figure 8). It
  // becomes safe only when a later entry of the current term is on a majority.
  if (index < role.firstIndex) return state;
  const committed = makeState({
    fixed: state.fixed,
    durable: state.durable,
    configuration: state.configuration,
    role,
    leader: state.leader,
    heardAt: state.heardAt,
    commit: index,
    replica: state.replica,
  });
  const applied = applyCommitted(committed, state.commit, out);
  const released = releaseReads(applied, state.commit, now, out);
  return onConfigurationCommit(released, state.commit, now, out);
}
