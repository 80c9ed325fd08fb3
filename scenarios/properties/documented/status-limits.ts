import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import type { Micros, WorldProfile } from '../../../sim/index.ts';

/** The documented time within which a list shows the true status (requirement S1.6). */
export const DOCUMENTED_LIMIT: Micros = 3_000_000;

/** The longest one-way delay of a prompt link. A controller's average exceeds it only while a link stays slow. */
const PROMPT_DELAY: Micros = 300_000;
/** The documented jitter, and the longest save that lets no inputs pile up. */
const [DOCUMENTED_JITTER, PROMPT_SAVE] = [200_000, 10_000];

/** The error of a silence that a controller measures by its steps, and not by arrivals. */
const SILENCE_MARGIN: Micros = 100_000;

/** What decides how soon a controller can know a status. */
export interface Deployment {
  readonly interval: Micros;
  readonly baseTimeout: Micros;
  readonly dynamicAdjustment: boolean;
  /** The bound on the error of a clock. */
  readonly driftPpm: number;
  readonly profile: Pick<WorldProfile, 'network' | 'disk'>;
}

/** The limits of converges-in-3s for one deployment, and the times from which they follow. All are true times. */
export interface StatusLimits {
  /** The limit of rules 1 and 2, and the terms that make it longer than the documented one, if it is. */
  readonly change: Micros;
  readonly reason: string | null;
  /** The limit of rule 3. */
  readonly partialPartition: Micros;
  /** The time between two heartbeats, and the longest delay of one on its link. */
  readonly interval: Micros;
  readonly latency: Micros;
  /** The time of a heartbeat and its echo over a prompt link, including the wait for each to be sent. */
  readonly round: Micros;
  /** The age up to which a leader's "offline" must count, before and after a controller has measured the link's delay. */
  readonly maxAge: readonly [unmeasured: Micros, measured: Micros];
  /** The wait for a disk that the limits allow for, before a heartbeat is sent and again before it is received. */
  readonly wait: Micros;
  /** The longest time of the two saves that one step can make. */
  readonly saves: Micros;
  /** The shortest time for which the base timeout lasts, and the silence that exceeds it for certain. */
  readonly baseTimeout: Micros;
  readonly maxSilence: Micros;
  /** The dynamic adjustment that a controller must add to it, once it has measured the delay of a link. */
  readonly leastAdjustment: Micros;
  /** The longest timeout that `change` allows for. */
  readonly timeout: Micros;
  /** If links can stay slow without a fault: the round trip that `timeout` allows for. Otherwise null. */
  readonly slowRoundTrip: Micros | null;
  /** Whether proofs of life reach a follower through its leader well within the timeout, unless one is lost or late. */
  readonly isPrompt: boolean;
}

/**
 * Derives the limits of a deployment. Each is 3 s, or the longest of these times:
 *
 * - Going offline takes the base timeout, its dynamic adjustment, and two saves.
 * - Coming online takes a save, and three heartbeats in turn: the member's, the controller's, and the echo of that.
 * - In a partial partition, the leader's view takes one more heartbeat. Its "offline" counts after a heartbeat, the echo
 *   of that, and an unbroken contact of more than a round.
 */
export function statusLimitsOf(deployment: Deployment): StatusLimits {
  const { dynamicAdjustment, driftPpm, profile } = deployment;
  const [slowest, fastest] = [1 - driftPpm / 1e6, 1 + driftPpm / 1e6];
  const { latency, bandwidth } = profile.network;
  const jitter = latency[1] - latency[0];
  const saves = 2 * profile.disk.latency[1];
  const wait = Math.min(saves, 2 * PROMPT_SAVE);
  const transit = latency[1] + wait;
  const interval = Math.ceil(deployment.interval / slowest);
  const base = Math.ceil(deployment.baseTimeout / slowest);
  // The adjustment is twice an average, which stays out of the top quarter of the delays, and the last proof is already
  // one delay old. If the real delays are longer, exemption b applies.
  const adjustment = dynamicAdjustment ? Math.max(2 * PROMPT_DELAY, Math.ceil(1.5 * latency[1])) : 0;
  const timeout = base + adjustment;
  const [offline, online] = [timeout + saves, 2 * (interval + wait) + 3 * transit + saves / 2];
  const change = limitOf(offline, online);
  const round = 2 * (interval + PROMPT_DELAY);
  const contact = (Math.floor(round / interval) + 1) * interval;
  const hasQueues = bandwidth !== undefined || saves > 2 * PROMPT_SAVE;
  const shortestBase = Math.floor(deployment.baseTimeout / fastest);
  const shortestRound = Math.floor((2 * (deployment.interval + PROMPT_DELAY)) / fastest);
  // The average approaches the delay from below.
  const leastDelay = 0.95 * latency[0];
  const leastTimeout = deployment.baseTimeout + (dynamicAdjustment ? 1.5 * leastDelay : 0);
  // If a follower trusted an older "offline", the loss of its leader could make it list a member's return too late.
  const safeAge = Math.max(DOCUMENTED_LIMIT, leastTimeout) - 2 * deployment.interval - 2.1 * transit;
  const slowAge = leastDelay > PROMPT_DELAY ? Math.min(2 * deployment.interval + 3 * leastDelay, safeAge) : 0;
  return {
    change,
    reason: change === DOCUMENTED_LIMIT ? null : reasonOf(deployment, offline >= online ? adjustment : null),
    partialPartition: limitOf(change, offline + transit, 2 * (interval + transit) + contact),
    interval,
    latency: latency[1],
    round,
    maxAge: [shortestRound, Math.max(shortestRound, Math.floor(slowAge / fastest))],
    wait,
    saves,
    baseTimeout: shortestBase,
    maxSilence: Math.max(base, deployment.baseTimeout + SILENCE_MARGIN),
    leastAdjustment: dynamicAdjustment ? Math.floor((2 * leastDelay) / fastest) : 0,
    timeout,
    slowRoundTrip: dynamicAdjustment && (transit > PROMPT_DELAY || hasQueues) ? adjustment : null,
    isPrompt:
      transit <= PROMPT_DELAY &&
      jitter <= Math.max(DOCUMENTED_JITTER, interval) &&
      shortestBase + (dynamicAdjustment ? latency[0] : 0) >= 3 * interval + 4 * latency[1],
  };
}

/** Returns the longest of these times and the documented limit, rounded up to a tenth of a second. */
function limitOf(...times: readonly Micros[]): Micros {
  return Math.ceil(Math.max(DOCUMENTED_LIMIT, ...times) / 100_000) * 100_000;
}

/** Names the terms of the time to go offline, with this `adjustment` of the timeout, or else those of the time to come online. */
function reasonOf({ interval, baseTimeout, profile }: Deployment, adjustment: Micros | null): string {
  const save = profile.disk.latency[1];
  const term = (name: string, time: Micros, isShown = true): string[] =>
    isShown ? [`${name} ${durationOfMicros(time)}`] : [];
  const terms =
    adjustment === null
      ? [
          term('two intervals of', interval),
          term('three latencies of', profile.network.latency[1]),
          term('a save of', save, save > PROMPT_SAVE),
        ]
      : [
          term('base_timeout', baseTimeout),
          term('an adjustment of', adjustment, adjustment > 0),
          term('two saves of', save, save > PROMPT_SAVE),
        ];
  return `noticing a ${adjustment === null ? 'return' : 'crash'} can take ${terms.flat().join(' + ')}`;
}
