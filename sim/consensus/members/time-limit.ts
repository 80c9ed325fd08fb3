import { MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { ObservedCluster } from './observed-cluster.ts';

/** The limit if a library's timeouts are unknown. The backoff of TCP or gRPC alone can reach 2 minutes. */
const DEFAULT_LIMIT = 3 * MINUTE;

/** So many split votes in a row are practically impossible. */
const MAX_ELECTIONS = 20;

/** The time for a restart, or for an attempt to connect that began during a fault. */
const RECONNECTION = 30 * SECOND;

/** Returns the time after which a wait of the connected majority is a violation. Objectives give tighter bounds. */
export function timeLimitOf({ view, reader }: ObservedCluster): Micros {
  const { electionTimeout } = reader.declared;
  const { recoveryFrom: chaos, plannedEnd = chaos } = view;
  if (electionTimeout === undefined) return Math.max(DEFAULT_LIMIT, plannedEnd - chaos);
  // An exponential backoff waits at most as long again as the outage has lasted.
  const backoff = Math.min(DEFAULT_LIMIT, RECONNECTION + Math.ceil(chaos / SECOND) * SECOND);
  return Math.max(MAX_ELECTIONS * electionTimeout, backoff, plannedEnd - chaos);
}
