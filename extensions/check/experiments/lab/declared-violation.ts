import type { ActorName } from './actor.ts';

/**
 * Why a violation may be no fault of the service:
 *
 * - `before`: the data violated the property before the first request.
 * - `history`: the property depends on requests that the experiment lacks, or on a run without its fault.
 * - `error`: the property's own code has thrown.
 */
export type ViolationDoubt = 'before' | 'history' | 'error';

/** A violation, during an experiment, of a property that the user's system declares. */
export interface DeclaredViolation {
  /** The id of the property. That of an assertion is made from its description. */
  readonly property: string;
  readonly sentence: string;
  readonly seen: string;
  /** The request that was sent last before it. */
  readonly after: ActorName;
  readonly doubt: ViolationDoubt | null;
}
