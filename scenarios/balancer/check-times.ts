import type { Micros } from '../../sim/index.ts';
import type { BalancerSettings } from './balancer-settings.ts';
import { isFullyUp } from './server-health.ts';
import type { ServerHealth } from './server-health.ts';

/** Returns the interval until the next check of a server with the given health. */
export function intervalAfter(health: ServerHealth, settings: BalancerSettings): Micros {
  const { inter, fastinter = inter, downinter = inter } = settings;
  if (isFullyUp(health, settings)) return inter;
  return health === 0 ? downinter : fastinter;
}

/** Returns the time within which a check must connect to its server. */
export function connectLimit({ inter, timeout, connectTimeout = inter }: BalancerSettings): Micros {
  return timeout === undefined ? inter : Math.min(inter, connectTimeout);
}

/**
 * Returns the maximum duration of a check, after which it fails. Without a `timeout`, `inter` limits the
 * whole check.
 */
export function longestCheck(settings: BalancerSettings): Micros {
  return connectLimit(settings) + (settings.check === 'tcp' ? 0 : (settings.timeout ?? 0));
}

/**
 * Returns the longest time that a server stays marked up after it starts to fail health checks. `failing` is
 * the time that a failing check takes; one without a response takes its maximum duration. The last passed
 * check is followed by `inter`, and then by `fall` failed checks that are `fastinter` apart.
 */
export function downWithin(settings: BalancerSettings, failing: Micros): Micros {
  const { inter, fastinter = inter, fall } = settings;
  return inter + (fall - 1) * fastinter + fall * Math.min(failing, longestCheck(settings));
}

/**
 * Returns the longest time that a server stays marked down after it starts to pass health checks. `passing`
 * is the time that a passing check takes. A check in progress may still fail after its maximum duration. It
 * is followed by `downinter`, and then by `rise` passed checks that are `fastinter` apart.
 */
export function upWithin(settings: BalancerSettings, passing: Micros): Micros {
  const { inter, fastinter = inter, downinter = inter, rise } = settings;
  const longest = longestCheck(settings);
  return longest + downinter + (rise - 1) * fastinter + rise * Math.min(passing, longest);
}

/** A balancer setting that is too short for any check to pass at a given round-trip time. */
export interface ShortLimit {
  readonly setting: 'inter' | 'timeout' | 'connectTimeout';
  readonly limit: Micros;
  /**
   * The number of round trips that the setting must cover. An HTTP check connects and then sends a request; a
   * plain check only connects.
   */
  readonly roundTrips: 1 | 2;
}

/**
 * Returns the setting that prevents any check from passing at this round-trip time, or null if checks can
 * pass.
 */
export function findShortLimit(settings: BalancerSettings, roundTrip: Micros): ShortLimit | null {
  const { inter, timeout, check } = settings;
  if (timeout === undefined && check !== 'tcp') {
    return 2 * roundTrip < inter ? null : { setting: 'inter', limit: inter, roundTrips: 2 };
  }
  const limit = connectLimit(settings);
  if (roundTrip >= limit)
    return { setting: limit === inter ? 'inter' : 'connectTimeout', limit, roundTrips: 1 };
  return timeout === undefined || check === 'tcp' || roundTrip < timeout
    ? null
    : { setting: 'timeout', limit: timeout, roundTrips: 1 };
}
