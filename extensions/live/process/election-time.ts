import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';

/** Returns the time in which a majority notices that its leader is gone, and elects another one, even at a second try. */
export function electionTime({ heartbeatTimeout, electionTimeout }: RaftOptions): Micros {
  return 3 * heartbeatTimeout + 2 * electionTimeout;
}
