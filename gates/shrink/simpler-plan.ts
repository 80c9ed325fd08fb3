import { rounderTimes, simplerFaults } from '../../sim/index.ts';
import type { FaultPlan, Micros, TimedFault } from '../../sim/index.ts';
import type { Simpler } from './shrunk-by.ts';

/**
 * Yields the shrinking candidates of a plan: first with fewer items, then with simpler faults, then at
 * rounder times. Faults must start before `span`. After a chunk was removed, shrinking continues with chunks
 * of that size, and after a fault was simplified, with single items.
 */
export function* simplerPlans(
  plan: FaultPlan,
  span: Micros,
  context: unknown,
): Generator<Simpler<FaultPlan>> {
  yield* shorterPlans(plan, context);
  for (const [position, timed] of plan.faults.entries()) {
    for (const simpler of simplerFaults(timed, span)) yield single(withFault(plan, position, simpler));
  }
  for (const [position, timed] of plan.faults.entries()) {
    for (const at of rounderTimes(timed.at)) {
      if (at < span) yield single(withFault(plan, position, { ...timed, at }));
    }
  }
  for (const [position, request] of plan.requests.entries()) {
    for (const at of rounderTimes(request.at)) {
      if (at >= span) continue;
      yield single({ ...plan, requests: sortByTime(plan.requests.with(position, { ...request, at })) });
    }
  }
}

function* shorterPlans(plan: FaultPlan, context: unknown): Generator<Simpler<FaultPlan>> {
  const size = typeof context === 'number' ? context : Infinity;
  for (const [faults, context] of withoutChunks(plan.faults, size))
    yield { value: { ...plan, faults }, context };
  for (const [requests, context] of withoutChunks(plan.requests, size))
    yield { value: { ...plan, requests }, context };
}

/**
 * Yields the list without all its items, then without each half, each quarter and so on, the last chunk
 * first. Only chunks of at most `maxSize` items are removed.
 */
function* withoutChunks<A>(
  items: readonly A[],
  maxSize: number,
): Generator<readonly [left: readonly A[], size: number]> {
  if (items.length === 0) return;
  if (maxSize === Infinity) yield [[], Infinity];
  for (let size = Math.ceil(items.length / 2); ; size = Math.ceil(size / 2)) {
    if (size <= maxSize && size < items.length) {
      for (let end = items.length; end > 0; end -= size) {
        yield [[...items.slice(0, Math.max(0, end - size)), ...items.slice(end)], size];
      }
    }
    if (size === 1) break;
  }
  if (items.length === 1 && maxSize !== Infinity) yield [[], 1];
}

function single(value: FaultPlan): Simpler<FaultPlan> {
  return { value, context: 1 };
}

function withFault(plan: FaultPlan, position: number, fault: TimedFault): FaultPlan {
  return { ...plan, faults: sortByTime(plan.faults.with(position, fault)) };
}

/** Sorts items by time, keeping the order of ties. */
export function sortByTime<A extends { readonly at: number }>(items: readonly A[]): readonly A[] {
  return items.toSorted((a, b) => a.at - b.at);
}
