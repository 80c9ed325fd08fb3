import type { Micros, NodeId } from '../../process/process.ts';
import type { Member } from '../types/configuration.ts';
import type { Term } from '../types/log.ts';
import type { RaftOptions } from '../types/options.ts';
import type { RaftInput } from '../types/raft-process.ts';
import type { VisibleEffect } from './effect.ts';
import type { Words } from './test-machine.ts';

/** What a test may choose about its cluster. */
export interface Setup {
  readonly nodes?: number;
  readonly options?: Partial<RaftOptions>;
  /** The first members; by default every node, as voter. Nodes without are started blank. */
  readonly members?: readonly Member[];
  /** Terms of the entries on the disks of some nodes, from index 2 on. */
  readonly logs?: readonly (readonly Term[])[];
  /** The highest term that each node has seen; by default that of its last entry. */
  readonly terms?: readonly Term[];
  /** Which delay of a timer's range a node gets; by default the shortest. */
  readonly draw?: (node: NodeId, min: Micros, max: Micros) => Micros;
  readonly watch?: (node: NodeId, happening: VisibleEffect) => void;
  readonly watchInput?: (node: NodeId, input: RaftInput<Words> | 'starts') => void;
}
