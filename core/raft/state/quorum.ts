import type { Micros, NodeId } from '../../process/process.ts';
import type { Configuration } from '../types/configuration.ts';
import type { LogIndex } from '../types/log-index.ts';
import { NEVER, NOT_FOUND, NO_ROUND } from '../types/sentinels.ts';
import type { Progress } from '../types/state.ts';
import { voterCount } from './members.ts';

/** The progress of a leader's peers, by node id. */
type Peers = readonly (Progress | undefined)[];

/** Size of the smallest majority of the configuration's voters. */
export function quorumSize(configuration: Configuration): number {
  return Math.floor(voterCount(configuration) / 2) + 1;
}

/**
 * Returns the largest value that a majority of `values` reaches or exceeds. `values` must not be empty, and
 * is sorted in place.
 */
export function reachedByMajority(values: number[]): number {
  // There are few values and they are nearly sorted, so insertion sort is faster than `sort`, which calls a
  // function for every comparison.
  for (let i = 1; i < values.length; i += 1) {
    const value = values[i] ?? 0;
    let at = i;
    while (at > 0 && (values[at - 1] ?? 0) > value) {
      values[at] = values[at - 1] ?? 0;
      at -= 1;
    }
    values[at] = value;
  }
  return values[values.length - 1 - Math.floor(values.length / 2)] ?? NOT_FOUND;
}

/**
 * Returns the highest log index that a quorum has stored. `own` is the last index of the leader's durable
 * log.
 */
export function quorumMatch(
  configuration: Configuration,
  peers: Peers,
  self: NodeId,
  own: LogIndex,
): LogIndex {
  const values: number[] = [];
  for (const member of configuration.members) {
    if (member.suffrage !== 'voter') continue;
    values.push(member.id === self ? own : (peers[member.id]?.match ?? 0));
  }
  return reachedByMajority(values);
}

/**
 * Returns whether a quorum has stored an entry beyond index `threshold`. `own` is the last index of the
 * leader's durable log.
 */
export function quorumHoldsMore(
  configuration: Configuration,
  peers: Peers,
  self: NodeId,
  own: LogIndex,
  threshold: LogIndex,
): boolean {
  let voters = 0;
  let more = 0;
  for (const member of configuration.members) {
    if (member.suffrage !== 'voter') continue;
    voters += 1;
    if ((member.id === self ? own : (peers[member.id]?.match ?? 0)) > threshold) more += 1;
  }
  return more > voters - more;
}

/** Returns the latest heartbeat round that a quorum has acknowledged. `own` is the leader's current round. */
export function quorumRound(configuration: Configuration, peers: Peers, self: NodeId, own: number): number {
  const values: number[] = [];
  for (const member of configuration.members) {
    if (member.suffrage !== 'voter') continue;
    values.push(member.id === self ? own : (peers[member.id]?.ackedRound ?? NO_ROUND));
  }
  return reachedByMajority(values);
}

/**
 * Returns the latest time such that a quorum has acknowledged a message sent at or after it. `own` is the
 * leader's current local time.
 */
export function quorumSentAt(
  { members }: Pick<Configuration, 'members'>,
  peers: Peers,
  self: NodeId,
  own: Micros,
): Micros {
  const values: number[] = [];
  for (const member of members) {
    if (member.suffrage !== 'voter') continue;
    values.push(member.id === self ? own : (peers[member.id]?.ackedSentAt ?? NEVER));
  }
  return reachedByMajority(values);
}

/**
 * Returns the later of {@link quorumSentAt} and `threshold`, usually without sorting. Responses arrive one at
 * a time, so `threshold` is first exceeded by exactly a quorum of voters, and the oldest of their send times
 * is the result.
 */
export function laterQuorumSentAt(
  configuration: Configuration,
  peers: Peers,
  self: NodeId,
  own: Micros,
  threshold: Micros,
): Micros {
  let voters = 0;
  let later = 0;
  let oldest = own;
  for (const member of configuration.members) {
    if (member.suffrage !== 'voter') continue;
    voters += 1;
    const sentAt = member.id === self ? own : (peers[member.id]?.ackedSentAt ?? NEVER);
    if (sentAt <= threshold) continue;
    later += 1;
    if (sentAt < oldest) oldest = sentAt;
  }
  const quorum = Math.floor(voters / 2) + 1;
  if (later < quorum) return threshold;
  return later === quorum ? oldest : quorumSentAt(configuration, peers, self, own);
}
