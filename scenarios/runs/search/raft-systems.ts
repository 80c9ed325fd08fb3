import { NO_SESSION, RAFT_DEFAULTS, initialDurable, raft } from '../../../core/raft/index.ts';
import type { RaftOptions, RaftRequest, RaftState, Suffrage } from '../../../core/raft/index.ts';
import { defineSystem } from '../../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, PropertyFamily, SearchBounds } from '../../../sim/index.ts';
import {
  LEASE_INVARIANTS,
  MEMBERSHIP_INVARIANTS,
  READ_INVARIANTS,
  STATE_INVARIANTS,
  HISTORY_INVARIANTS,
  COMMAND_LOG,
} from './raft-invariants.ts';
import type { CommandLog } from './raft-invariants.ts';

/** The parameters of one small cluster for the model checker. */
interface SmallCluster {
  /** The suffrage of each member. Default: three voters. */
  readonly members?: readonly Suffrage[];
  readonly options?: Partial<RaftOptions>;
  readonly requests: readonly RaftRequest<CommandLog>[];
  /** The properties to check in addition to the state invariants. */
  readonly properties: readonly PropertyFamily<ProcessTypes>[];
  /** The number of elections that can take place. */
  readonly terms: number;
  readonly bounds: SearchBounds;
}

/** The term in which the cluster is bootstrapped. */
const FIRST_TERM = 1;

/** Defines a system of unmodified `core/raft` members, without clients or controllers. */
function smallCluster(cluster: SmallCluster): DefinedSystem {
  const {
    members: suffrages = ['voter', 'voter', 'voter'],
    options,
    requests,
    properties,
    terms,
    bounds,
  } = cluster;
  const members = suffrages.map((suffrage, id) => ({ id, incarnation: id + 1, suffrage }));
  const process = raft({ ...RAFT_DEFAULTS, ...options }, COMMAND_LOG);
  const nameOf = (id: number): string => `member${id + 1}`;
  const nodes = members.map(({ id, incarnation }) => {
    const disk = { kind: 'durable', durable: initialDurable(members, incarnation, COMMAND_LOG) } as const;
    return [nameOf(id), { process, disk }] as const;
  });
  return defineSystem({
    nodes: Object.fromEntries(nodes),
    requests: Object.fromEntries(members.map(({ id }) => [nameOf(id), requests])),
    properties: [...STATE_INVARIANTS, ...properties],
    explore: {
      ...bounds,
      within: ({ durable }: RaftState<CommandLog>) => durable.term <= FIRST_TERM + terms,
    },
  });
}

const write = (command: string): RaftRequest<CommandLog> => ({
  kind: 'command',
  tag: 0,
  session: NO_SESSION,
  sequence: 1,
  command,
});
const READ = { kind: 'read', tag: 0, query: null } as const;

/** The Raft clusters that are small enough for the model checker, by name. */
export const MODEL_CHECKED_SYSTEMS: ReadonlyMap<string, () => DefinedSystem> = new Map([
  [
    'raft',
    () =>
      smallCluster({
        requests: [write('a')],
        properties: [],
        terms: 2,
        bounds: { requests: 2, crashes: 0, timers: { election: 2 } },
      }),
  ],
  [
    'raft-restarts',
    () =>
      smallCluster({
        options: { maxAppendEntries: 1 },
        requests: [write('a'), write('b')],
        properties: HISTORY_INVARIANTS,
        terms: 4,
        bounds: { requests: 3, crashes: 2, timers: 12 },
      }),
  ],
  [
    'raft-snapshots',
    () =>
      smallCluster({
        options: { snapshotThreshold: 1, trailingLogs: 0 },
        requests: [write('a'), write('b')],
        properties: HISTORY_INVARIANTS,
        terms: 3,
        bounds: { requests: 4, crashes: 1, timers: 12 },
      }),
  ],
  [
    'raft-membership',
    () =>
      smallCluster({
        members: ['voter', 'voter', 'voter', 'learner'],
        options: { snapshotThreshold: 3, trailingLogs: 0 },
        requests: [
          write('a'),
          { kind: 'change', tag: 0, change: { kind: 'promote', id: 3 } },
          { kind: 'change', tag: 0, change: { kind: 'demote', id: 1 } },
          { kind: 'change', tag: 0, change: { kind: 'remove', id: 2 } },
        ],
        properties: [...HISTORY_INVARIANTS, ...MEMBERSHIP_INVARIANTS],
        terms: 3,
        bounds: { requests: 4, crashes: 1, timers: 12 },
      }),
  ],
  [
    'raft-leases',
    () =>
      smallCluster({
        requests: [write('a'), READ, { kind: 'transfer', tag: 0, target: null }],
        properties: [...LEASE_INVARIANTS, ...READ_INVARIANTS],
        terms: 3,
        bounds: { requests: 6, crashes: 1, timers: 10 },
      }),
  ],
  [
    'raft-reads',
    () =>
      smallCluster({
        options: { reads: 'read-index' },
        requests: [write('a'), READ],
        properties: READ_INVARIANTS,
        terms: 3,
        bounds: { requests: 6, crashes: 0, timers: 10 },
      }),
  ],
]);
