import { defineExcuse } from '../../../sim/index.ts';
import type { Excuse, Micros } from '../../../sim/index.ts';
import type { Observation } from './observation.ts';
import type { Expected, StatusRow } from './status-rows.ts';

/** Exemption f of converges-in-3s. */
export const NO_PROOF = defineExcuse({ effect: 'exempt', cause: 'while heartbeats were lost or too late' });
/** Exemption g. */
export const NO_RELAY = defineExcuse({
  effect: 'exempt',
  cause: 'in a partial partition behind a slow or lossy link',
});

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
  if (expected.rule === 1) return null;
  const own = world.connection(observer, subject).condition;
  const lacksProof = (source: number): boolean =>
    hasNoProof(world, [source, subject], source === observer ? null : observer, expected.since);
  const sources = [...(local ? [] : [observer]), ...(expected.online && !online ? leaders : [])];
  if (own === 'works' && sources.some(lacksProof)) return NO_PROOF;
  if (expected.rule === 2 || online === expected.online) return null;
  if (own === (expected.online ? 'works' : 'broken')) return null;
  const pairsOf = (leader: number): Pair[] =>
    expected.online && leader !== subject
      ? [
          [observer, leader],
          [leader, subject],
        ]
      : [[observer, leader]];
  const isUnreliable = (leader: number): boolean =>
    pairsOf(leader).some((pair) => isAtFault(world, pair, expected.since));
  // Without a leader, the controller's own connection decides.
  return leaders.some(isUnreliable) ? NO_RELAY : null;
}

/**
 * Returns whether the network has kept from `source` a proof that `subject` is alive. With a `follower`, the source is its
 * leader, as of the newest heartbeat that the follower has from it.
 */
function hasNoProof(world: Observation, pair: Pair, follower: number | null, since: Micros): boolean {
  const [source, subject] = pair;
  const { saves, round, baseTimeout, isPrompt } = world.limits;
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
  const [there, back] = [world.heartbeats(source, subject), world.heartbeats(subject, source)];
  const until = follower === null ? world.now : world.heartbeats(source, follower).newestAt(world.now);
  // A heartbeat leaves after the saves of its step, so it knows nothing of what arrives during them.
  const asOf = follower === null ? until : until - saves;
  const provenAt = there.newestAt(back.newestAt(asOf) - saves) - saves;
  // After an outage, only the echo of a heartbeat counts that was sent after the first sign of life.
  const connectedAt = faulty.length > 0 ? since : Math.max(since, connection.since);
  const followsOutage =
    back.newestAt(provenAt) < connectedAt || back.longestSilence(provenAt, asOf) >= baseTimeout;
  return followsOutage || until - provenAt >= baseTimeout;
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
