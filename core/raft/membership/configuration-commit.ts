import type { Micros } from '../../process/process.ts';
import { withMembershipChange, withProgress, withRole } from '../state/constructors.ts';
import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { noteCommitted } from './removal.ts';
import { sendContextOf, sendNewEntries } from '../replication/replicate.ts';
import type { RaftState } from '../types/state.ts';

/**
 * Handles an advance of the leader's commit index from `before`. If that commits the active configuration,
 * the leader now sends it to the peers that it removes or demotes, which do not receive it earlier.
 */
export function onConfigurationCommit<M extends MachineTypes>(
  state: RaftState<M>,
  before: LogIndex,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  const index = state.configuration.index;
  assert(role.kind === 'leader', 'only a leader commits a configuration by itself');
  if (index <= before) return state;
  noteCommitted(state.durable.log, state.configuration, before, state.commit, out);
  if (index > state.commit) return state;
  const released = role.progress.map((peer) =>
    peer?.membershipChange?.kind === 'withheld'
      ? withMembershipChange(
          peer,
          peer.membershipChange.removed ? { kind: 'leaving', index, since: now } : null,
        )
      : peer,
  );
  const progress = sendNewEntries(sendContextOf(state, role.round, now), released, out);
  return withRole(state, withProgress(role, progress));
}
