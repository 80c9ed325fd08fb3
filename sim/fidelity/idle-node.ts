import type { Micros } from '../clock/micros.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { Mismatch } from './mismatch.ts';
import type { NodeRecord } from './node-record.ts';

/** Whether a node can take a step, and have its effects performed: it is up, awake, and does not wait for its disk. */
export function isFree<T extends ProcessTypes>(record: NodeRecord<T>, now: Micros): boolean {
  return record.up && !record.saving && record.pausedUntil <= now;
}

/** A node that is not free took a step. */
export function stepOf<T extends ProcessTypes>(record: NodeRecord<T>, now: Micros): Mismatch {
  const seen = 'a step';
  if (!record.up) return { message: 'A node that is down took a step.', expected: 'no step', seen };
  if (record.pausedUntil <= now)
    return { message: 'A node took a step while its save was not durable.', expected: 'no step', seen };
  return { message: 'A paused node took a step.', expected: `no step before ${record.pausedUntil} µs`, seen };
}

/** Something left a node that is not free. */
export function outputOf<T extends ProcessTypes>(record: NodeRecord<T>, what: string): Mismatch {
  const nothing = { expected: 'nothing', seen: what };
  if (!record.up) return { message: `Something left a node that is down: ${what}.`, ...nothing };
  if (!record.saving) return { message: `Something left a node that is paused: ${what}.`, ...nothing };
  const message = `Something left a node before its save was durable: ${what}.`;
  return { message, expected: 'nothing yet', seen: what };
}
