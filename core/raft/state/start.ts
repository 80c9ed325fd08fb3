import type { Disk, Micros, NodeId } from '../../process/process.ts';
import { leaseDuration } from '../clients/lease.ts';
import type { Durable } from '../types/log.ts';
import type { Machine, MachineTypes } from '../types/machine.ts';
import type { RaftOptions } from '../types/options.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { NO_NODE, NO_VOTE } from '../types/sentinels.ts';
import type { RaftState } from '../types/state.ts';
import { armElectionTimer } from '../types/timers.ts';
import { FOLLOWER, makeDurable, makeState } from './constructors.ts';
import { emptyLog, lastIndex } from './log-view.ts';
import { NO_CONFIGURATION, configurationAt } from './members.ts';

/**
 * Starts a member. With an empty or corrupt disk it is a new member of no cluster, and waits to be added. The vote
 * guard starts now: a leader's lease may still rely on this member's response from before the crash.
 */
export function start<M extends MachineTypes>(
  options: RaftOptions,
  machine: Machine<M>,
  self: NodeId,
  disk: Disk<Durable<M>>,
  incarnation: number,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const durable = disk.kind === 'durable' ? disk.durable : blankDurable(incarnation, machine);
  if (disk.kind !== 'durable') out.save(durable);
  if (!durable.removed) armElectionTimer(options, out);
  const { log, snapshot } = durable;
  return makeState({
    fixed: { self, options, machine, lease: leaseDuration(options) },
    durable,
    configuration: configurationAt(log, snapshot, lastIndex(log)),
    role: FOLLOWER,
    leader: NO_NODE,
    heardAt: now,
    commit: snapshot.index,
    replica: { applied: snapshot.index, machine: snapshot.machine, sessions: snapshot.sessions },
  });
}

function blankDurable<M extends MachineTypes>(incarnation: number, machine: Machine<M>): Durable<M> {
  const snapshot = {
    index: 0,
    term: 0,
    configuration: NO_CONFIGURATION,
    machine: machine.initial,
    sessions: [],
  };
  return makeDurable({
    incarnation,
    term: 0,
    vote: NO_VOTE,
    log: emptyLog<M>(0, 0),
    snapshot,
    removed: false,
  });
}
