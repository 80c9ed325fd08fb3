import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { SimulatedNode } from './simulated-node.ts';

/**
 * A physical machine with one power supply, clock and disk. Most hosts have one node, but several programs
 * can share one.
 */
export interface PhysicalHost<T extends ProcessTypes> {
  readonly nodes: SimulatedNode<T>[];
  powerLosses: number;
}
