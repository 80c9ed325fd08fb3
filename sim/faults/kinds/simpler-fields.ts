import type { Micros } from '../../primitives/clock/micros.ts';
import type { ArmableFault, Fault, MicrosRange } from '../../primitives/plan/fault-plan.ts';
import { rounderTimes, smallerNumbers } from '../../primitives/plan/simpler-number.ts';

/**
 * Yields the fault without its trigger, then with a trigger for any kind of message, then with earlier
 * triggers.
 */
export function* simplerTriggers(fault: ArmableFault): Generator<Fault> {
  const { when, ...now } = fault;
  if (when === undefined) return;
  yield now;
  if (fault.kind !== 'pause' && when.on === 'send' && when.message !== undefined && when.phase === undefined)
    yield { ...fault, when: { on: 'send', n: when.n } };
  for (const n of smallerNumbers(when.n, 1)) yield { ...fault, when: { ...when, n } } as Fault;
}

/** Returns variants of the fault with a constant latency instead of a range, or with a rounder constant. */
export function simplerLatencies<F extends Fault & { readonly latency: MicrosRange }>(fault: F): F[] {
  const [min, max] = fault.latency;
  const constants = min === max ? [...rounderTimes(min)] : [max, min, Math.floor((min + max) / 2)];
  return constants.map((micros) => ({ ...fault, latency: [micros, micros] }));
}

/** Returns a fault's `for` as an object, to be spread into a simpler fault of another kind. */
export function sameDuration(fault: { readonly for?: Micros }): { readonly for?: Micros } {
  return fault.for === undefined ? {} : { for: fault.for };
}
