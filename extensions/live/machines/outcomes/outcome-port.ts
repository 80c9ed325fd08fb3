import type { MachineTypes, RaftState } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import type { PeerNetwork } from '../../peers/peer-network.ts';
import type { FailureRange } from './earlier-releases/failure-range.ts';

/** The services of a member that the files of this folder use. */
export interface OutcomePort {
  /** The member's `machineVersion`, or 0. */
  readonly version: number;
  /** Returns Raft's state. During a step, that is the state before it. */
  raft(): RaftState<MachineTypes>;
  readonly network: Pick<PeerNetwork, 'notify'>;
  nameOf(node: NodeIndex): string;
  /** Has Raft try again to apply the entry that the machine has postponed. */
  resume(): void;
  /** Transfers leadership to a connected voter that is not suspended, if there is one. */
  handOver(): void;
  /** Returns the failures in a streaming machine's journal, from a position on. */
  storedFailures(position: number): Promise<FailureRange>;
  warn(text: string): void;
  log(line: string): void;
}
