import { committedConfiguration, configurationAt } from '../raft/index.ts';
import type { Configuration, LogIndex, Member, RaftState } from '../raft/index.ts';
import type { Replicated } from './replicated/replicated.ts';

/** A controller's sources of configurations: Raft's state, and the persisted index of a committed one. */
export interface ConfigurationSources {
  readonly raft: RaftState<Replicated>;
  /** The highest configuration index persisted as committed. */
  readonly settled: LogIndex;
}

/**
 * The latest configuration known to be committed, now or before a restart. After a restart Raft alone would fall back
 * to the oldest one in its log, until a leader sends the commit index (OpenZiti #3501, #2683).
 */
export function knownConfiguration({ raft, settled }: ConfigurationSources): Configuration {
  const committed = committedConfiguration(raft);
  if (settled <= committed.index) return committed;
  return configurationAt(raft.durable.log, raft.durable.snapshot, settled);
}

/** The members that operators see: a node that knows of its removal lists none (#2906). */
export function listedMembers(known: ConfigurationSources): readonly Member[] {
  return known.raft.durable.removed ? [] : knownConfiguration(known).members;
}
