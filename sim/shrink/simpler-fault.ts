import type { Micros } from '../clock/micros.ts';
import type { Fault, TimedFault } from '../plan/fault-plan.ts';
import { rounderTimes } from '../plan/simpler-number.ts';
import { descriptorOf } from '../faults/fault-table.ts';

/**
 * Yields simpler replacements for a fault, the simplest first: of a simpler kind, without a trigger, on fewer
 * nodes, milder, without a duration, or shorter. Each is strictly simpler by a well-founded measure, so
 * shrinking terminates.
 */
export function* simplerFaults({ at, fault }: TimedFault, end: Micros): Generator<TimedFault> {
  for (const simpler of descriptorOf(fault).simpler(fault)) yield { at, fault: simpler };
  yield* shorterFaults({ at, fault }, end);
}

/**
 * Yields the fault without a duration if that is allowed, and then with shorter and rounder durations. A
 * variant that starts later keeps the original end.
 */
function* shorterFaults({ at, fault }: TimedFault, end: Micros): Generator<TimedFault> {
  if (!('for' in fault) || fault.for === undefined) return;
  const duration = fault.for;
  const unbounded = withoutEnd(fault);
  if (unbounded !== null) yield { at, fault: unbounded };
  // Shortening does not help for a fault that lasts beyond the end of the run.
  if (at + duration > end) return;
  for (const part of [4, 2]) {
    const less = Math.floor(duration / part);
    if (less < 1) continue;
    yield { at, fault: { ...fault, for: less } };
    yield { at: at + duration - less, fault: { ...fault, for: less } };
  }
  for (const time of rounderTimes(duration)) yield { at, fault: { ...fault, for: time } };
}

/** Returns the fault without its `for`, or null if that field is required. */
function withoutEnd(fault: Fault): Fault | null {
  const field = descriptorOf(fault).fields['for'];
  if (field?.type !== 'duration' || field.optional !== true) return null;
  const rest: Fault & { for?: Micros } = { ...fault };
  delete rest.for;
  return rest;
}
