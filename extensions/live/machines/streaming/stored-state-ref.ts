import { randomBytes } from 'node:crypto';

/**
 * The reference that Raft stores in place of a streaming machine's state. Its *position* counts the command
 * batches that the machine has applied since the cluster began, so it identifies the same state on every
 * member.
 */
export interface StoredStateRef {
  readonly $lockstepPosition: number;
  /**
   * The id of the state copy that has reached this position, which is the name of its folder within
   * {@link MACHINE_FOLDER}.
   */
  readonly copy: string;
}

/** The name of the folder for a streaming machine's files, within a member's data directory. */
export const MACHINE_FOLDER = 'machine';

/**
 * Returns whether the machine state in Raft is a reference to a streaming machine's stored state. The clients of a
 * plain machine may choose the keys of its state, so one key is no proof.
 */
export function isStoredStateRef(state: unknown): state is StoredStateRef {
  if (typeof state !== 'object' || state === null || !('$lockstepPosition' in state)) return false;
  return typeof state.$lockstepPosition === 'number' && 'copy' in state && Object.keys(state).length === 2;
}

/** Returns a random, unique id for a state copy or a snapshot. */
export function newId(): string {
  return randomBytes(8).toString('hex');
}
