import { SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { DEFAULT_RETRIES } from './balancer-settings.ts';
import type { BalancerState } from './balancer-state.ts';
import { isUp } from './server-health.ts';

/** The next attempt to connect a client to a server. */
export interface Retry {
  /** Whether the server is chosen again. Otherwise it is the one that has refused, even if that is marked down. */
  readonly isRedispatched: boolean;
  readonly delay: Micros;
}

/**
 * Returns what HAProxy does after a server has refused a client's connection, or null if it gives up. `count` is the number
 * of the retry, from 1.
 */
export function retryAfterRefusal(
  { fixed, backends }: BalancerState,
  server: number,
  count: number,
): Retry | null {
  const { settings } = fixed;
  const { retries = DEFAULT_RETRIES, redispatch = 0, connectTimeout = SECOND } = settings;
  if (count > retries) return null;
  const marks = backends.map(({ health }) => isUp(health, settings));
  const hasChoice = marks.filter(Boolean).length > 1;
  const period = redispatch > 0 ? redispatch : retries + 1 + redispatch;
  const isRedispatched =
    redispatch !== 0 &&
    (marks[server] === false || count % period === 0 || (hasChoice && settings.balance !== 'source'));
  // HAProxy waits only if it will probably try the same server again.
  return { isRedispatched, delay: isRedispatched && hasChoice ? 0 : Math.min(SECOND, connectTimeout) };
}
