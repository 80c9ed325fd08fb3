import { committedConfiguration, configurationAt } from '../raft/index.ts';
import type { Configuration, LogIndex, Member, RaftState } from '../raft/index.ts';
import type { Replicated } from './replicated/replicated.ts';

/** A controller's sources of configurations: Raft's state, and the persisted index of a committed one. */
export interface ConfigurationSources {
  readonly raft: RaftState<Replicated>;
  /** The log index of the latest configuration that the controller has recorded on disk as committed. */
  readonly settled: LogIndex;
}

/**
 * Returns the latest configuration that the controller knows to be committed, including one that it knew of
 * before a restart. Raft alone would fall back to the oldest configuration in its log after a restart, until
 * a leader sends the commit index (OpenZiti #3501, #2683).
 */
export function knownConfiguration({ raft, settled }: ConfigurationSources): Configuration {
  const committed = committedConfiguration(raft);
  if (settled <= committed.index) return committed;
  return configurationAt(raft.durable.log, raft.durable.snapshot, settled);
}

/**
 * Whether a step has committed a configuration that is not the latest. A member that restarts or catches up can have
 * several in its log that it does not know to be committed.
 */
export function commitsEarlierConfiguration(
  before: ConfigurationSources,
  after: ConfigurationSources,
): boolean {
  const { commit, configuration } = after.raft;
  if (commit === before.raft.commit || configuration.index <= commit) return false;
  return knownConfiguration(before).index !== knownConfiguration(after).index;
}

/**
 * Returns the members that this controller lists for operators. A node that knows of its own removal lists
 * none (OpenZiti #2906).
 */
export function listedMembers(known: ConfigurationSources): readonly Member[] {
  return known.raft.durable.removed ? [] : knownConfiguration(known).members;
}
