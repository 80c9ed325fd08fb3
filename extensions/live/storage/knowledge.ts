import { termAt } from '../../../core/raft/index.ts';
import type { Log, MachineTypes } from '../../../core/raft/index.ts';
import type { Acknowledged } from '../admission/acknowledgements.ts';
import type { Landmark } from '../health/landmarks.ts';

/**
 * What a node knows about the cluster's history beyond Raft's persistent state. Raft does not need it, but it shows when
 * disks have gone back in time. It may lag, and release 0.4.0 ignores it.
 */
export interface Knowledge {
  /** The node's commit index, with the term of that entry. */
  readonly committed?: readonly [index: number, term: number];
  readonly acknowledged?: readonly Acknowledged[];
  readonly landmarks?: readonly Landmark[];
}

/** Returns a stored commit index, or 0 if a log does not have that entry. */
export function commitIn(log: Log<MachineTypes>, committed: Knowledge['committed']): number {
  const [index, term] = committed ?? [0, 0];
  return index >= log.baseIndex && index <= log.baseIndex + log.length && termAt(log, index) === term
    ? index
    : 0;
}
