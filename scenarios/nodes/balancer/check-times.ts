import type { Micros } from '../../../sim/index.ts';
import type { BalancerSettings } from './balancer-settings.ts';
import { handshakesOf, timedHandshakesOf } from './handshakes.ts';
import type { ConnectionPurpose } from './handshakes.ts';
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

/** Returns the number of round trips of a check: its handshakes, and its request if it has one. */
export function checkRoundTrips(settings: BalancerSettings): number {
  return handshakesOf(settings, 'check').length + (settings.check === 'tcp' ? 0 : 1);
}

/** A timeout of the balancer, and the number of round trips that it must cover. */
export interface RoundTripLimit {
  readonly purpose: ConnectionPurpose;
  readonly setting: 'inter' | 'timeout' | 'connectTimeout';
  readonly limit: Micros;
  readonly roundTrips: number;
}

/** Returns the first timeout with which no check passes, or no client connects, at this round-trip time, or null. */
export function findShortLimit(settings: BalancerSettings, roundTrip: Micros): RoundTripLimit | null {
  const ofClients: RoundTripLimit = {
    purpose: 'client',
    setting: 'connectTimeout',
    limit: settings.connectTimeout ?? Infinity,
    roundTrips: timedHandshakesOf(settings, 'client').length,
  };
  return (
    [...checkLimits(settings), ofClients].find(({ limit, roundTrips }) => roundTrips * roundTrip >= limit) ??
    null
  );
}

function checkLimits(settings: BalancerSettings): readonly RoundTripLimit[] {
  const { inter, timeout } = settings;
  const purpose = 'check';
  const all = checkRoundTrips(settings);
  if (timeout === undefined) return [{ purpose, setting: 'inter', limit: inter, roundTrips: all }];
  const limit = connectLimit(settings);
  const handshakes = timedHandshakesOf(settings, purpose).length;
  return [
    { purpose, setting: limit === inter ? 'inter' : 'connectTimeout', limit, roundTrips: handshakes },
    { purpose, setting: 'timeout', limit: timeout, roundTrips: all - handshakes },
  ];
}
