import type { Micros } from '../clock/micros.ts';
import type { Fault, TimedFault } from '../plan/fault-plan.ts';
import { rounderTimes } from '../plan/simpler-number.ts';
import { descriptorOf } from '../faults/fault-table.ts';

/**
 * Simpler faults instead of a fault, the simplest first: of a plainer kind, at once rather than armed, among fewer
 * nodes, milder, without an end of its own, shorter. Each is simpler by a measure that falls, so that the search
 * terminates.
 */
export function* simplerFaults({ at, fault }: TimedFault, end: Micros): Generator<TimedFault> {
  for (const simpler of descriptorOf(fault).simpler(fault)) yield { at, fault: simpler };
  yield* shorter({ at, fault }, end);
}

/** For good, if it may; else for a shorter time, or a rounder one. A later begin leaves the end where it was. */
function* shorter({ at, fault }: TimedFault, end: Micros): Generator<TimedFault> {
  if (!('for' in fault) || fault.for === undefined) return;
  const lasts = fault.for;
  const forGood = withoutEnd(fault);
  if (forGood !== null) yield { at, fault: forGood };
  // A fault that lasts beyond the end of the run can as well be shorter.
  if (at + lasts > end) return;
  for (const part of [4, 2]) {
    const less = Math.floor(lasts / part);
    if (less < 1) continue;
    yield { at, fault: { ...fault, for: less } };
    yield { at: at + lasts - less, fault: { ...fault, for: less } };
  }
  for (const time of rounderTimes(lasts)) yield { at, fault: { ...fault, for: time } };
}

/** The fault without an end of its own; null if it must have one. */
function withoutEnd(fault: Fault): Fault | null {
  const field = descriptorOf(fault).fields['for'];
  if (field?.type !== 'duration' || field.optional !== true) return null;
  const rest: Fault & { for?: Micros } = { ...fault };
  delete rest.for;
  return rest;
}
