import type { Greeting } from './greeting.ts';

/**
 * What a node finds at the addresses in its settings, as it concerns one peer. That is all from which a blank node can tell
 * which cluster the operator means: any other with the same CA can dial it.
 */
export interface Listing {
  /** Whether the peer's process is at one of them. */
  readonly hasPeer: boolean;
  /** The other processes at them, and whether each has the peer's name. */
  readonly others: readonly { readonly greeting: Greeting; readonly isNamesake: boolean }[];
  /** Whether each address has responded, or has had the time to. */
  readonly isComplete: boolean;
}

/** How long a node that begins to dial waits for its peers, in milliseconds. Any reachable one connects by then. */
export const ASK_MS = 3_000;
