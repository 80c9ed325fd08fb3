import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Mismatch } from './mismatch.ts';
import type { NodeRecord } from './node-record.ts';

/**
 * Whether a node can take a step and have its effects performed: it is up, not paused, and not waiting for a
 * save.
 */
export function isFree<T extends ProcessTypes>(record: NodeRecord<T>, now: Micros): boolean {
  return record.up && !record.isSaving && record.pausedUntil <= now;
}

/** Returns the mismatch for a step of a node that is down, paused or waiting for a save. */
export function illegalStepMismatch<T extends ProcessTypes>(record: NodeRecord<T>, now: Micros): Mismatch {
  const seen = 'a step';
  if (!record.up) return { message: 'A node that is down took a step.', expected: 'no step', seen };
  if (record.pausedUntil <= now)
    return { message: 'A node took a step while its save was not durable.', expected: 'no step', seen };
  return { message: 'A paused node took a step.', expected: `no step before ${record.pausedUntil} µs`, seen };
}

/**
 * Returns the mismatch for an output of a node that is down, paused or waiting for a save. `what` names the
 * output.
 */
export function illegalOutputMismatch<T extends ProcessTypes>(record: NodeRecord<T>, what: string): Mismatch {
  const nothing = { expected: 'nothing', seen: what };
  if (!record.up) return { message: `Something left a node that is down: ${what}.`, ...nothing };
  if (!record.isSaving) return { message: `Something left a node that is paused: ${what}.`, ...nothing };
  const message = `Something left a node before its save was durable: ${what}.`;
  return { message, expected: 'nothing yet', seen: what };
}
