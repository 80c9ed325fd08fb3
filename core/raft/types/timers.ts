import type { MachineTypes } from './machine.ts';
import type { RaftOptions } from './options.ts';
import type { RaftOutbox } from './raft-process.ts';

/** Starts an election, unless there has been contact with the leader meanwhile. */
export const ELECTION = 0;
/** A leader's next round of appends. */
export const HEARTBEAT = 1;
/** A leadership transfer has taken too long. */
export const TRANSFER = 2;
/** Apply the next batch of committed entries. */
export const APPLY = 3;

/** Names of the timers; a timer is its position. */
export const TIMERS: readonly string[] = ['election', 'heartbeat', 'transfer', 'apply'];

/**
 * Sets the election timer. Contact with a leader does not reset it but is recorded in `heardAt`; if the timer fires
 * within a heartbeat timeout of that, it is set again for a whole interval, as in hashicorp/raft. That saves a random
 * draw per heartbeat. A follower thus times out between one and three heartbeat timeouts after the last contact.
 */
export function armElectionTimer<M extends MachineTypes>(options: RaftOptions, out: RaftOutbox<M>): void {
  out.setTimer(ELECTION, options.heartbeatTimeout, 2 * options.heartbeatTimeout);
}
