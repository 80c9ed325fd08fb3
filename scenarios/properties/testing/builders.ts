import { initialDurable, leaseDuration } from '../../../core/raft/index.ts';
import type {
  Configuration,
  Leader,
  Progress,
  RaftOptions,
  RemovedMember,
} from '../../../core/raft/index.ts';
import { replicatedMachine } from '../../../core/controller/index.ts';
import type { Replicated } from '../../../core/controller/index.ts';
import type { WorldProfile } from '../../../sim/index.ts';
import type {
  ClusterEntry,
  ClusterLog,
  Image,
  Member,
  MemberState,
  StateMachine,
  ClusterContext,
} from '../cluster.ts';

/** Returns a state machine that contains only these values, by key. */
export function machineWith(...store: readonly (number | null)[]): StateMachine {
  const { status, audit, audited, bound } = replicatedMachine.initial;
  return { store, status, audit, audited, bound };
}

/** The Raft settings of the clusters in the monitors' tests. */
export const options: RaftOptions = {
  heartbeatInterval: 50_000,
  heartbeatTimeout: 200_000,
  electionTimeout: 200_000,
  leaderLeaseTimeout: 200_000,
  clockDriftPpm: 500,
  reads: 'lease',
  maxAppendEntries: 8,
  maxInflight: 4,
  snapshotThreshold: 100,
  trailingLogs: 100,
  maxPending: 4,
  maxSessions: 4,
  maxApplyBatch: 8,
  applyDelay: 0,
};

/** A fast network without loss, with fast disks and exact clocks. */
export const profile: WorldProfile = {
  network: { latency: [1_000, 5_000], loss: 0, duplicate: 0, order: 'any' },
  disk: { latency: [0, 1_000] },
  clocks: { driftPpm: 0 },
};

/** The context that monitors are given in their tests. */
export const context: ClusterContext = {
  options,
  profile,
  clientTimeout: 1_000_000,
  clientAttemptTimeout: 100_000,
};

/** Returns `count` voters, with ids from 0 and incarnations from 1. */
export function voters(count: number): readonly Member[] {
  return Array.from({ length: count }, (_, id) => ({ id, incarnation: id + 1, suffrage: 'voter' as const }));
}

/** Returns the no-op entry that a new leader appends. */
export const noop = (term: number): ClusterEntry => ({ kind: 'noop', term });

/** Returns the log entry of a client's put. */
export const put = (term: number, key: number, value: number, session = 2, sequence = 1): ClusterEntry => ({
  kind: 'command',
  term,
  session,
  sequence,
  command: { kind: 'put', key, value },
});

/** Returns a log entry that opens a session. */
export const openSession = (term: number): ClusterEntry => ({ kind: 'open-session', term });

/** Returns a configuration entry. */
export const configure = (
  term: number,
  members: readonly Member[],
  removed: readonly RemovedMember[] = [],
): ClusterEntry => ({ kind: 'configuration', term, members, removed });

/**
 * Returns the prepared disk of a member of a cluster of `count` voters: a snapshot at index 1, term 1, and no
 * vote.
 */
export function preparedDisk(node: number, count = 3): Image {
  return initialDurable(voters(count), node + 1, replicatedMachine);
}

/** Returns the image with these entries from index 2 onwards, and with a term at least as high as theirs. */
export function withEntries(image: Image, ...entries: ClusterEntry[]): Image {
  const log: ClusterLog = { baseIndex: 1, baseTerm: 1, entries, length: entries.length };
  const term = Math.max(image.term, ...entries.map((entry) => entry.term));
  return { ...image, log, term, vote: term > image.term ? -1 : image.vote };
}

/** Returns the image with this term and vote. */
export function inTerm(image: Image, term: number, vote = -1): Image {
  return { ...image, term, vote };
}

/**
 * Returns the state of a follower that has just started from this disk image, at the local time `heardAt`.
 */
export function follower(node: number, image: Image, heardAt = 0): MemberState {
  const { snapshot } = image;
  return {
    fixed: { self: node, options, machine: replicatedMachine, lease: leaseDuration(options) },
    durable: image,
    configuration: activeIn(image),
    role: { kind: 'follower', transfer: null },
    leader: -1,
    heardAt,
    commit: snapshot.index,
    replica: { applied: snapshot.index, machine: snapshot.machine, sessions: snapshot.sessions },
  };
}

/** Returns the latest configuration in a disk image. */
function activeIn(image: Image): Configuration {
  const { log, snapshot } = image;
  for (let i = log.length - 1; i >= 0; i -= 1) {
    const entry = log.entries[i];
    if (entry?.kind !== 'configuration') continue;
    return { index: log.baseIndex + i + 1, members: entry.members, removed: entry.removed };
  }
  return snapshot.configuration;
}

/** Returns the state with this disk image and its latest configuration. */
export function withImage(state: MemberState, image: Image): MemberState {
  return { ...state, durable: image, configuration: activeIn(image) };
}

/** Returns a leader's progress for a peer whose log matches up to `match`. */
export function peer(incarnation: number, match: number, change: Partial<Progress> = {}): Progress {
  return {
    incarnation,
    mode: 'replicate',
    match,
    next: match + 1,
    inflight: [],
    ackedRound: 0,
    ackedSentAt: -1,
    sentAt: 0,
    since: -1,
    membershipChange: null,
    ...change,
  };
}

/**
 * Returns the state with the role of leader. `match` holds the match index of each peer, by node; the
 * leader's own is ignored.
 */
export function asLeader(
  state: MemberState,
  match: readonly number[],
  change: Partial<Leader<Replicated>> = {},
): MemberState {
  const self = state.fixed.self;
  const progress = match.map((index, node) => (node === self ? undefined : peer(node + 1, index)));
  return {
    ...state,
    leader: self,
    role: {
      kind: 'leader',
      progress,
      firstIndex: state.durable.log.baseIndex + state.durable.log.length,
      electedAt: 0,
      round: 1,
      quorumSentAt: -1,
      transfer: null,
      leaseForfeited: false,
      proposals: [],
      reads: [],
      ...change,
    },
  };
}

/** Returns a leader's state with these changes to its role. */
export function withLeaderRole(state: MemberState, change: Partial<Leader<Replicated>>): MemberState {
  if (state.role.kind !== 'leader') throw new Error('not a leader');
  return { ...state, role: { ...state.role, ...change } };
}
