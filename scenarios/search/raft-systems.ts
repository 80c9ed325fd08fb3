import { NO_SESSION, RAFT_DEFAULTS, initialDurable, raft } from '../../core/raft/index.ts';
import type { RaftOptions, RaftRequest, RaftState, Suffrage } from '../../core/raft/index.ts';
import { defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, PropertyFamily, SearchBounds } from '../../sim/index.ts';
import { OF_LEASES, OF_MEMBERSHIP, OF_READS, OF_STATES, OF_THE_PAST, WORDS } from './raft-invariants.ts';
import type { Words } from './raft-invariants.ts';

/** What sets one small cluster apart. */
interface SmallCluster {
  /** Default: three voters. */
  readonly members?: readonly Suffrage[];
  readonly options?: Partial<RaftOptions>;
  readonly requests: readonly RaftRequest<Words>[];
  /** Beside those of the present states. */
  readonly properties: readonly PropertyFamily<ProcessTypes>[];
  /** Elections that can take place. */
  readonly terms: number;
  readonly bounds: SearchBounds;
}

/** The cluster is founded in term 1. */
const FIRST_TERM = 1;

/** Members of `core/raft` as they ship, with nothing around them. */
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
  const process = raft({ ...RAFT_DEFAULTS, ...options }, WORDS);
  const nameOf = (id: number): string => `member${id + 1}`;
  const nodes = members.map(({ id, incarnation }) => {
    const disk = { kind: 'durable', durable: initialDurable(members, incarnation, WORDS) } as const;
    return [nameOf(id), { process, disk }] as const;
  });
  return defineSystem({
    nodes: Object.fromEntries(nodes),
    requests: Object.fromEntries(members.map(({ id }) => [nameOf(id), requests])),
    properties: [...OF_STATES, ...properties],
    explore: { ...bounds, within: ({ durable }: RaftState<Words>) => durable.term <= FIRST_TERM + terms },
  });
}

const write = (command: string): RaftRequest<Words> => ({
  kind: 'command',
  tag: 0,
  session: NO_SESSION,
  sequence: 1,
  command,
});
const READ = { kind: 'read', tag: 0, query: null } as const;

/** The Raft core in clusters that are small enough for a search of every order, by name. */
export const SEARCHED: ReadonlyMap<string, () => DefinedSystem> = new Map([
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
        properties: OF_THE_PAST,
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
        properties: OF_THE_PAST,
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
        properties: [...OF_THE_PAST, ...OF_MEMBERSHIP],
        terms: 3,
        bounds: { requests: 4, crashes: 1, timers: 12 },
      }),
  ],
  [
    'raft-leases',
    () =>
      smallCluster({
        requests: [write('a'), READ, { kind: 'transfer', tag: 0, target: null }],
        properties: [...OF_LEASES, ...OF_READS],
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
        properties: OF_READS,
        terms: 3,
        bounds: { requests: 6, crashes: 0, timers: 10 },
      }),
  ],
]);
