import type { Micros, NodeId } from '../../process/process.ts';
import type { Member } from '../types/configuration.ts';
import type { Term } from '../types/log.ts';
import type { RaftOptions } from '../types/options.ts';
import type { RaftInput } from '../types/raft-process.ts';
import type { VisibleEffect } from './effect.ts';
import type { WordList } from './test-machine.ts';

/** The options of a test cluster. */
export interface TestClusterOptions {
  readonly nodes?: number;
  readonly options?: Partial<RaftOptions>;
  /** The initial members. Default: every node, as a voter. Nodes that are not listed start blank. */
  readonly members?: readonly Member[];
  /** For each node, the terms of the entries on its disk, starting at index 2. */
  readonly logs?: readonly (readonly Term[])[];
  /** For each node, its current term. Default: the term of its last entry. */
  readonly terms?: readonly Term[];
  /** Chooses a timer's delay from its range. Default: the shortest delay. */
  readonly chooseDelay?: (node: NodeId, min: Micros, max: Micros) => Micros;
  readonly watch?: (node: NodeId, effect: VisibleEffect) => void;
  readonly watchInput?: (node: NodeId, input: RaftInput<WordList> | 'starts') => void;
}
