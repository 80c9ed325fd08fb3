import { randomBytes } from 'node:crypto';

/**
 * What Raft has instead of the state of a streaming machine. A *position* counts the batches of commands that the machine has
 * applied since its cluster began, so it means the same state on every member.
 */
export interface Stored {
  readonly $lockstepPosition: number;
  /** The copy of the state that has reached this position: the name of its folder within {@link MACHINE_FOLDER}. */
  readonly copy: string;
}

/** Within the folder of a member. */
export const MACHINE_FOLDER = 'machine';

/** Whether Raft's state of a machine is a {@link Stored}. */
export function isStored(state: unknown): state is Stored {
  return typeof state === 'object' && state !== null && '$lockstepPosition' in state;
}

/** A name that no other copy or snapshot has. */
export function newId(): string {
  return randomBytes(8).toString('hex');
}
