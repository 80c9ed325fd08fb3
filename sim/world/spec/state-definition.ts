import { ACTOR, PEER } from '../../primitives/plan/awaited-state.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldView } from '../../checks/property/world-view.ts';

/** The nodes that `@actor` and `@peer` stand for. */
export interface Participants {
  readonly actor: NodeIndex;
  readonly peer?: NodeIndex;
}

/**
 * A state for which the items of a plan can wait. `label` is a clause for reports, in which `@actor` and `@peer` are
 * replaced by names.
 *
 * - `message`: a node sends a message of this kind, for which `matches` is true.
 * - `step`: a node takes a step for which `reachedBy` does not return null. It returns the peer, or -1 for none.
 * - `condition`: `holds` returns participants. Unlike the others, it also counts if it began before the wait.
 *
 * `stepsOf` names the state parts on which a step or a condition depends, as for a monitor. Default: all.
 */
export type StateDefinition<T extends ProcessTypes> = {
  readonly label: string;
  readonly stepsOf?: readonly string[];
} & (
  | { readonly kind: 'message'; readonly message: string; matches?(message: T['Message']): boolean }
  | { readonly kind: 'step'; reachedBy(before: T['State'], after: T['State']): NodeIndex | null }
  | { readonly kind: 'condition'; holds(view: WorldView<T>): Participants | null }
);

/** Returns the state that is reached when a node sends a message of this kind. */
export function messageState<T extends ProcessTypes>(message: string): StateDefinition<T> {
  return { kind: 'message', message, label: `${ACTOR} has sent ${message} to ${PEER}` };
}
