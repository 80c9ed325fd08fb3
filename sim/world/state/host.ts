import type { ProcessTypes } from '../../process/process.ts';
import type { Machine } from './machine.ts';

/** What has one power supply, one clock and one disk. Most have one node; programs can share theirs. */
export interface Host<T extends ProcessTypes> {
  readonly nodes: Machine<T>[];
  powerLosses: number;
}
