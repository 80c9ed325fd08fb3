import { defineExcuse } from '../../../sim/index.ts';
import type { Excuse, Micros } from '../../../sim/index.ts';
import type { Observation } from './observation.ts';
import type { Expected, StatusRow } from './status-rows.ts';

// Exemption f of converges-in-3s.
/** No heartbeat of a running member has arrived within the timeout, so it cannot be told from one that is down. */
export const NO_PROOF = defineExcuse({ effect: 'exempt', cause: 'while heartbeats were lost or too late' });
// Exemption g.
/** The leader's view has not reached a follower in time, so the follower may show its own connection. */
export const NO_RELAY = defineExcuse({
  effect: 'exempt',
  cause: 'in a partial partition behind a slow or lossy link',
});

/** The number of heartbeats, and the time before them, after which a moving average shows the delay of its link. */
const [SETTLING_HEARTBEATS, SETTLING_TIME] = [40, 2_000_000];

/** The most by which one heartbeat raises that average. */
const MAX_RISE: Micros = 125_000;

/** Returns whether an exemption covers a row that is wrong for lack of heartbeats, which the measures of accuracy count. */
export function lacksHeartbeats(excuse: Excuse | null): boolean {
  return excuse === NO_PROOF || excuse === NO_RELAY;
}

/** Two controllers that exchange heartbeats. */
type Pair = readonly [number, number];

/**
 * Returns exemption f or g if the heartbeats that have really arrived cannot give a row its expected status now.
 * `leaders` are those whose statuses can count in the row.
 */
export function withheldHeartbeats(
  world: Observation,
  { observer, subject, online, local }: StatusRow,
  expected: Expected,
  leaders: readonly number[],
): Excuse | null {
  const { rule, since } = expected;
  if (rule === 1) return null;
  const own = world.connection(observer, subject).condition;
  const lacksProof = (source: number): boolean =>
    hasNoProof(world, [source, subject], source === observer ? null : observer, since);
  const sources = [...(local ? [] : [observer]), ...(expected.online && !online ? leaders : [])];
  if (own === 'works' && sources.some(lacksProof)) return NO_PROOF;
  if (rule === 2 || online === expected.online) return null;
  if (own === (expected.online ? 'works' : 'broken')) return null;
  const lacksView = (leader: number): boolean => {
    const uplink = [observer, leader] as const;
    if (!expected.online) return isAtFault(world, uplink, since) && !hasPromptContact(world, uplink, since);
    const pairs = leader === subject ? [uplink] : [uplink, [leader, subject] as const];
    return pairs.some((pair) => isAtFault(world, pair, since)) && !relaysProof(world, uplink, subject, since);
  };
  // Without a leader, the controller's own connection decides.
  return leaders.some(lacksView) ? NO_RELAY : null;
}

/**
 * Returns whether the network has kept from `source` a proof that `subject` is alive. With a `follower`, the source is its
 * leader, as of the newest heartbeat that the follower has from it.
 */
function hasNoProof(world: Observation, pair: Pair, follower: number | null, since: Micros): boolean {
  const [source, subject] = pair;
  const { saves, round, isPrompt } = world.limits;
  const connection = world.connection(source, subject);
  const faulty =
    follower === null
      ? []
      : [connection, world.connection(source, follower)].filter(({ condition }) => condition !== 'works');
  // A follower needs a round to notice that its leader is in trouble, whose last view counts until then.
  const isExplained =
    faulty.length === 0
      ? isAtFault(world, pair, since)
      : !isPrompt || faulty.some((each) => world.now <= each.since + round);
  if (source === subject || !isExplained) return false;
  const until = follower === null ? world.now : world.heartbeats(source, follower).newestAt(world.now);
  // A heartbeat leaves after the saves of its step, so it knows nothing of what arrives during them.
  const asOf = follower === null ? until : until - saves;
  return (
    until >= provenUntil(world, pair, asOf, faulty.length > 0 ? since : Math.max(since, connection.since))
  );
}

/** Returns when the newest heartbeat of `source` was made whose echo had arrived by this time. */
function echoedAt(world: Observation, [source, peer]: Pair, time: Micros): Micros {
  const { saves } = world.limits;
  return (
    world.heartbeats(source, peer).newestAt(world.heartbeats(peer, source).newestAt(time) - saves) - saves
  );
}

/** Returns the time until which the heartbeats that `source` had at `asOf` prove its peer alive for certain. */
function provenUntil(world: Observation, pair: Pair, asOf: Micros, connectedAt: Micros): Micros {
  const { baseTimeout, leastAdjustment } = world.limits;
  const back = world.heartbeats(pair[1], pair[0]);
  const provenAt = echoedAt(world, pair, asOf);
  // After an outage, only the echo of a heartbeat counts that was sent after the first sign of life.
  if (back.newestAt(provenAt) < connectedAt || back.longestSilence(provenAt, asOf) >= baseTimeout)
    return -Infinity;
  return provenAt + baseTimeout + (hasMeasured(world, pair, connectedAt, asOf) ? leastAdjustment : 0);
}

/** Returns whether enough echoes have arrived between two times, without a wait, for an average to show the link's delay. */
function hasMeasured(world: Observation, [source, peer]: Pair, since: Micros, until: Micros): boolean {
  const { latency, wait } = world.limits;
  const connection = world.connection(source, peer);
  const from = Math.max(since, connection.since) + SETTLING_TIME + 3 * latency;
  const samples = world
    .heartbeats(peer, source)
    .arrivals()
    .filter(({ sentAt, at }) => at >= from && at <= until && at - sentAt <= latency + wait);
  return connection.condition === 'works' && samples.length >= SETTLING_HEARTBEATS + latency / MAX_RISE;
}

/** Returns whether a follower has a heartbeat of its leader with a proof that `subject` is alive, which still holds. */
function relaysProof(world: Observation, uplink: Pair, subject: number, since: Micros): boolean {
  const [follower, leader] = uplink;
  const { now, limits } = world;
  const sentAt = world.heartbeats(leader, follower).newestAt(now);
  // Without a common clock, the follower knows only that the heartbeat is newer than the one that it echoes.
  const uncertainty = sentAt - echoedAt(world, uplink, now);
  return (
    now < provenUntil(world, uplink, now, since) &&
    now + uncertainty < provenUntil(world, [leader, subject], sentAt - limits.saves, since)
  );
}

/**
 * Returns whether a follower has had all heartbeats of its leader for two rounds, in order, and none too old to count.
 */
function hasPromptContact(world: Observation, uplink: Pair, since: Micros): boolean {
  const { now, limits } = world;
  const { round, baseTimeout, interval, wait } = limits;
  const arrivals = world.heartbeats(uplink[1], uplink[0]).arrivals();
  const start = (arrivals.at(-1)?.sentAt ?? 0) - 2 * (round + interval);
  const first = arrivals.findLastIndex(({ sentAt }) => sentAt <= start);
  const maxAge = limits.maxAge[hasMeasured(world, uplink, since, start) ? 1 : 0];
  const isPrompt = (time: Micros): boolean =>
    time - echoedAt(world, uplink, time) < Math.min(maxAge, baseTimeout);
  const continues = ({ sentAt, at }: (typeof arrivals)[number], index: number): boolean => {
    const previous = arrivals[first + index] ?? { sentAt, at };
    const isNext = sentAt >= previous.sentAt && sentAt - previous.sentAt <= interval + wait;
    return isNext && isPrompt(at) && at - echoedAt(world, uplink, previous.at) < baseTimeout;
  };
  return first >= 0 && isPrompt(now) && arrivals.slice(first + 1).every(continues);
}

/**
 * Returns whether the settings, links or disks of a working connection can explain a missing proof. They cannot if a
 * controller has sent fewer heartbeats than it must.
 */
function isAtFault(world: Observation, [a, b]: Pair, since: Micros): boolean {
  const { isPrompt, partialPartition, timeout } = world.limits;
  const connection = world.connection(a, b);
  const from = Math.max(since, connection.since, world.now - partialPartition - timeout);
  const links = [world.heartbeats(a, b), world.heartbeats(b, a)];
  return (
    connection.condition === 'works' &&
    links.every((each) => each.isOnSchedule(from)) &&
    (!isPrompt || links.some((each) => each.isDisturbed(from)))
  );
}
