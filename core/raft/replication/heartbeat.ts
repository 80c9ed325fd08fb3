import type { Micros } from '../../process/process.ts';
import { makeLeader, withProgress, withRole } from '../state/constructors.ts';
import { assert } from '../types/invariant.ts';
import type { MachineTypes } from '../types/machine.ts';
import { quorumSize } from '../state/quorum.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { startRound } from './replicate.ts';
import type { Leader, RaftState } from '../types/state.ts';
import { stepDown } from '../state/step-down.ts';
import { HEARTBEAT } from '../types/timers.ts';

/**
 * Sends a leader's next heartbeat round, or steps down after too long without quorum contact (check-quorum;
 * dissertation, 6.2).
 */
export function onHeartbeatTimer<M extends MachineTypes>(
  state: RaftState<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  assert(state.role.kind === 'leader', 'only a leader sends heartbeats');
  const options = state.fixed.options;
  const role = dropSilentPeers(recordOwnContact(state, state.role, now), now, 2 * options.electionTimeout);
  const contact = role.quorumSentAt > role.electedAt ? role.quorumSentAt : role.electedAt;
  if (now - contact > options.leaderLeaseTimeout) return stepDown(state, role, 'check-quorum', out);
  out.setTimer(HEARTBEAT, options.heartbeatInterval, options.heartbeatInterval);
  return withRole(state, startRound(state, role, now, out));
}

/** Records quorum contact at `now` if the leader is the only voter, and therefore a quorum by itself. */
function recordOwnContact<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  now: Micros,
): Leader<M> {
  if (quorumSize(state.configuration) !== 1) return role;
  return makeLeader({ ...role, quorumSentAt: now });
}

/** Stops replicating to removed peers that have not acknowledged their removal within the timeout. */
function dropSilentPeers<M extends MachineTypes>(role: Leader<M>, now: Micros, timeout: Micros): Leader<M> {
  let changed: typeof role.progress | null = null;
  for (let id = 0; id < role.progress.length; id += 1) {
    const membershipChange = role.progress[id]?.membershipChange;
    if (membershipChange === undefined || membershipChange === null || membershipChange.kind !== 'leaving')
      continue;
    if (now - membershipChange.since < timeout) continue;
    changed = (changed ?? role.progress).with(id, undefined);
  }
  return changed === null ? role : withProgress(role, changed);
}
