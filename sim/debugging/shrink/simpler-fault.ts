import type { Micros } from '../../primitives/clock/micros.ts';
import type { AwaitedState } from '../../primitives/plan/awaited-state.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { rounderTimes } from '../../primitives/plan/simpler-number.ts';
import { descriptorOf } from '../../faults/fault-table.ts';

/**
 * Yields simpler replacements for a fault, the simplest first: of a simpler kind, without a trigger, on fewer
 * nodes, milder, without a duration, or shorter. Each is strictly simpler by a well-founded measure, so
 * shrinking terminates.
 */
export function* simplerFaults(timed: TimedFault, end: Micros): Generator<TimedFault> {
  const { fault } = timed;
  for (const simpler of descriptorOf(fault).simpler(fault)) yield { ...timed, fault: simpler };
  for (const shorter of shorterFaults(timed, end)) yield { ...timed, ...shorter };
  yield* simplerWaits(timed);
}

/**
 * Yields an item of a plan without the times of its wait, one after the other. The state itself stays: it says why the
 * moment matters, and keeps the item in place when earlier ones are removed.
 */
export function* simplerWaits<Item extends { readonly after?: AwaitedState }>(item: Item): Generator<Item> {
  if (item.after === undefined) return;
  const { state, delay, within } = item.after;
  if (within !== undefined) yield { ...item, after: { state, ...(delay !== undefined && { delay }) } };
  if (delay === undefined) return;
  yield { ...item, after: { state, ...(within !== undefined && { within }) } };
  for (const time of rounderTimes(delay))
    if (time > 0) yield { ...item, after: { ...item.after, delay: time } };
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
