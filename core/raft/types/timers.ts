import type { MachineTypes } from './machine.ts';
import type { RaftOptions } from './options.ts';
import type { RaftOutbox } from './raft-process.ts';

/**
 * The id of the election timer. When it fires, the member starts an election unless it has had recent contact
 * with the leader.
 */
export const ELECTION = 0;
/** The id of the timer that triggers a leader's next heartbeat round, or repeats a candidate's requests. */
export const HEARTBEAT = 1;
/** The id of the timer that ends a leadership transfer that has taken too long. */
export const TRANSFER = 2;
/** The id of the timer that applies the next batch of committed entries. */
export const APPLY = 3;

/** The names of Raft's timers, indexed by timer id. */
export const TIMERS: readonly string[] = ['election', 'heartbeat', 'transfer', 'apply'];

/**
 * Sets the election timer. Contact with a leader does not reset it but is recorded in `heardAt`; if the timer fires
 * within a heartbeat timeout of that, it is set again for a whole interval, as in hashicorp/raft. That saves a random
 * draw per heartbeat. A follower thus times out between one and three heartbeat timeouts after the last contact.
 */
export function armElectionTimer<M extends MachineTypes>(options: RaftOptions, out: RaftOutbox<M>): void {
  out.setTimer(ELECTION, options.heartbeatTimeout, 2 * options.heartbeatTimeout);
}
