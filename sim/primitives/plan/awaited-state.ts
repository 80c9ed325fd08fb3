import type { Micros } from '../clock/micros.ts';
import type { NodeRef } from './fault-plan.ts';

/** In an item that has waited for a state, the node that has reached the state, such as a message's sender. */
export const ACTOR: NodeRef = '@actor';

/** In an item that has waited for a state, the other node that the state involves, such as a message's receiver. */
export const PEER: NodeRef = '@peer';

/** What a fault or a request waits for, from its planned time until the recovery at most. */
export interface AwaitedState {
  /** A key of `System.states`, or a kind of message. */
  readonly state: string;
  /** The time from the state to the item. Default: the item directly follows the event that has reached the state. */
  readonly delay?: Micros;
  /** The max time for which the item waits. If the state does not come, the item is left out. */
  readonly within?: Micros;
}

/** Whether a reference has a meaning only in an item that waits for a state. */
export function isParticipant(ref: unknown): boolean {
  return ref === ACTOR || ref === PEER;
}

/** The occurrence of a state that has made an item of the plan due. */
export interface ReachedState {
  /** The state as a clause, with the names of its participants. */
  readonly label: string;
  /** Returns a copy of a JSON value with names for `@actor` and `@peer`, or undefined if it needs a peer that is absent. */
  bind<Value>(value: Value): Value | undefined;
}
