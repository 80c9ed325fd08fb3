import { maxBurst } from '../../../../sim/index.ts';
import type { ServiceChoices, SystemInput, TimedRequest } from '../../../../sim/index.ts';

/** The number of requests in a burst. It exceeds the 10 connections that most pools have. */
export const BURST = 16;

/** Returns the size of a burst, which is smaller for a slow service. */
export function burstSize({ calibration }: ServiceChoices): number {
  return calibration === null ? BURST : Math.min(BURST, maxBurst(calibration.serviceTime));
}

/**
 * Returns the requests that a burst can repeat: those of the system, and those that the fault phase has more than once.
 * Others may be unique, like the writes of a ready-made workload.
 */
export function repeatableRequests(
  { plan, span }: SystemInput,
  { repeatable }: ServiceChoices,
): readonly Omit<TimedRequest, 'at'>[] {
  const seen = new Set<string>();
  const repeated = plan.requests.filter(
    ({ at, node, body }) => at < span.chaos && seen.size === seen.add(JSON.stringify([node, body])).size,
  );
  return [...repeatable, ...repeated];
}
