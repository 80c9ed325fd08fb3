import type { PlacedChange } from './history.ts';

/** What a file system has on its device at a power loss, once it is known how far it has committed. */
export interface Survival {
  /** The changes of names and attributes that survive, in the order in which they apply. */
  readonly changes: readonly PlacedChange[];
  boundsOf(file: number): ContentBounds;
}

/** The limits for a file's content after a power loss. All but `unit` are journal positions. */
export interface ContentBounds {
  /** All changes up to here survive. */
  readonly synced: number;
  /** Truncations up to here survive, and the file's size is that of some moment from `sized` up to here. */
  readonly committed: number;
  readonly sized: number;
  /** Each unit is as it was at some moment from `synced` up to here. */
  readonly written: number;
  /** If the file was shorter at this later moment, it may be cut to that size, with its older bytes. */
  readonly cutAt?: number;
  /** The number of bytes that reach the device together. */
  readonly unit: number;
  /** Whether a file grows only after the data of its new last block has reached the device. */
  readonly growsAfterData: boolean;
}
