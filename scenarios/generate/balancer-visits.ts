import { SECOND } from '../../sim/index.ts';
import type { RunSpan, Streams, TimedRequest } from '../../sim/index.ts';
import {
  BALANCE_ALGORITHMS,
  BALANCER_MODES,
  BALANCER_PROFILES,
  RANDOM_DRAWS,
  drawsOf,
} from '../balancer/balancer-settings.ts';
import type { BalanceAlgorithm, BalancerSettings } from '../balancer/balancer-settings.ts';
import { BALANCER_PROFILE_NAMES } from '../file/scenario-keywords.ts';
import type { Scenario } from '../file/scenario.ts';
import { memberName } from '../raft-cluster/system.ts';
import { statedOr, intIn, shareIn, drawMultiple } from './random-values.ts';

/** Draws the settings of the load balancer, or returns undefined if the scenario has none. */
export function generateBalancer({ balancer }: Scenario, streams: Streams): BalancerSettings | undefined {
  if (balancer === undefined) return undefined;
  const stream = streams.stream('draw/balancer');
  const drawnProfile = stream.pick(BALANCER_PROFILE_NAMES);
  const profile = BALANCER_PROFILES[balancer.profile ?? drawnProfile];
  const mode = balancer.mode ?? stream.pick(BALANCER_MODES);
  const { timeout, connectTimeout, fastinter, downinter, check, balance } = balancer;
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
    ...(balancer.shutdownSessions === true ? { shutdownSessions: true } : {}),
  };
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

/** The targets of requests to a web listener. Most are valid. */
const TARGETS = [
  '/health-checks/controller/raft',
  '/health-checks/controller/raft',
  '/health-checks',
  '/health-checks?type=short',
  '/health-checks/controller/raft?type=short&x=1',
  '/health-checks?x=type=short',
  '/health-checks/',
  '/health-checks/v1/controller/raft',
  '/raft-checks',
  '/raft-checks?type=long&type=short',
  '/',
];
const METHODS = ['GET', 'GET', 'GET', 'GET', 'HEAD', 'HEAD', 'POST', 'PUT', 'get', 'OPTIONS'];

/**
 * Generates random HTTP requests to the members' web listeners, in addition to a load balancer's health
 * checks.
 */
export function generateVisits(
  scenario: Scenario,
  streams: Streams,
  members: number,
  span: RunSpan,
): TimedRequest[] {
  const stated = scenario.workload?.visits;
  if (stated === undefined) return [];
  const stream = streams.stream('draw/visits');
  const rate = shareIn(stream, stated);
  const visits: TimedRequest[] = [];
  if (rate <= 0) return visits;
  const pause = SECOND / rate;
  for (
    let at = drawMultiple(stream, pause, 0, 2);
    at < span.chaos;
    at += drawMultiple(stream, pause, 0.1, 1.9)
  ) {
    const body = {
      kind: 'http',
      tag: visits.length + 1,
      method: stream.pick(METHODS),
      target: stream.pick(TARGETS),
    };
    visits.push({ at, node: memberName(stream.int(0, members - 1)), body });
  }
  return visits;
}
