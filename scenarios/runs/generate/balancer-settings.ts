import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';
import type { Micros, Streams } from '../../../sim/index.ts';
import {
  BALANCE_ALGORITHMS,
  BALANCER_MODES,
  BALANCER_PROFILES,
  RANDOM_DRAWS,
  drawsOf,
} from '../../nodes/balancer/balancer-settings.ts';
import type { BalanceAlgorithm, BalancerSettings } from '../../nodes/balancer/balancer-settings.ts';
import { findShortLimit } from '../../nodes/balancer/check-times.ts';
import { BALANCER_PROFILE_NAMES } from '../../input/file/scenario-keywords.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { statedOr, intIn } from './random-values.ts';

/** Draws the settings of the load balancer, or returns undefined if the scenario has none. */
export function generateBalancer(scenario: Scenario, streams: Streams): BalancerSettings | undefined {
  const { balancer } = scenario;
  if (balancer === undefined) return undefined;
  const stream = streams.stream('draw/balancer');
  const drawnProfile = stream.pick(BALANCER_PROFILE_NAMES);
  const profile = BALANCER_PROFILES[balancer.profile ?? drawnProfile];
  const mode = balancer.mode ?? stream.pick(BALANCER_MODES);
  const { timeout, connectTimeout, fastinter, downinter, check, balance, handshakes = true } = balancer;
  return {
    inter: statedOr(stream, balancer.inter, () => profile.inter),
    fall: statedOr(stream, balancer.fall, () => profile.fall),
    rise: statedOr(stream, balancer.rise, () => profile.rise),
    ...(timeout === undefined ? {} : { timeout: intIn(stream, timeout) }),
    ...(connectTimeout === undefined ? {} : { connectTimeout: intIn(stream, connectTimeout) }),
    ...(fastinter === undefined ? {} : { fastinter: intIn(stream, fastinter) }),
    ...(downinter === undefined ? {} : { downinter: intIn(stream, downinter) }),
    ...(check === 'tcp' ? { check } : {}),
    ...balanceSettingsOf(balance),
    mode,
    ...(handshakes && { handshakes }),
    ...ifDefined('checkSsl', balancer.checkSsl),
    ...ifDefined('ssl', balancer.ssl),
    ...(balancer.shutdownSessions === true ? { shutdownSessions: true } : {}),
    ...ifDefined('retries', balancer.retries),
    ...ifDefined('redispatch', balancer.redispatch),
  };
}

/** Returns the settings with the standard profile if their own checks can time out at this round-trip time. */
export function withPassingChecks(settings: BalancerSettings, roundTrip: Micros): BalancerSettings {
  return findShortLimit(settings, roundTrip) === null
    ? settings
    : { ...settings, ...BALANCER_PROFILES.standard };
}

/** Converts HAProxy's `balance` to the settings of the simulated balancer. */
function balanceSettingsOf(
  algorithm: BalanceAlgorithm = 'roundrobin',
): Pick<BalancerSettings, 'balance' | 'draws'> {
  const draws = drawsOf(algorithm);
  if (draws !== null) return { balance: 'random', ...(draws === RANDOM_DRAWS ? {} : { draws }) };
  const balance = BALANCE_ALGORITHMS.find((each) => each === algorithm);
  return balance === undefined || balance === 'roundrobin' || balance === 'static-rr' ? {} : { balance };
}
