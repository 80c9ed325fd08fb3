import { defineSystem } from 'lockstep';
import { RAFT_DEFAULTS, initialDurable, keyValueMachine, raft } from 'lockstep/raft';
import type { KeyValue, MembershipChange, RaftResponse, RaftState } from 'lockstep/raft';

type State = RaftState<KeyValue>;

// The first three nodes are the initial voters, and the others are spares.
const NAMES = ['a', 'b', 'c', 'd', 'e'];
const idOf = (name: string): number => NAMES.indexOf(name);
const VOTERS = [0, 1, 2].map((id) => ({ id, incarnation: 1, suffrage: 'voter' as const }));

// Snapshots come early, so that a short run has some.
const library = raft({ ...RAFT_DEFAULTS, snapshotThreshold: 8, trailingLogs: 4 }, keyValueMachine);
const member: typeof library = {
  ...library,
  start(self, disk, _incarnation, now, out) {
    const bootstraps = disk.kind === 'blank' && self < VOTERS.length;
    const durable = initialDurable(VOTERS, 1, keyValueMachine);
    return library.start(self, bootstraps ? { kind: 'durable', durable } : disk, 1, now, out);
  },
};

const namesIn = ({ configuration }: State, isVoter: boolean): string[] =>
  configuration.members
    .filter(({ suffrage }) => (suffrage === 'voter') === isVoter)
    .flatMap(({ id }) => NAMES[id] ?? []);
const put = (value: number): object => {
  const command = { kind: 'put', key: 1, value };
  return { kind: 'command', tag: 0, session: 0, sequence: 0, command };
};
const change = (what: MembershipChange): object => ({ kind: 'change', tag: 0, change: what });

/** A cluster of `lockstep/raft`, with every field of the option `consensus`. */
export default defineSystem({
  nodes: Object.fromEntries(NAMES.map((name) => [name, member])),
  network: { latency: '50ms..200ms' },
  requests: Object.fromEntries(NAMES.map((name) => [name, [put(-1), put(-2)]])),
  isServed: (response) => (response as RaftResponse<KeyValue>).kind !== 'refused',
  consensus: {
    role: ({ role }: State) => role.kind,
    term: ({ durable }: State) => durable.term,
    applied: ({ replica }: State) => ({ index: replica.applied, data: replica.machine }),
    vote: ({ durable }: State) => NAMES[durable.vote],
    log: ({ durable: { log } }: State) =>
      log.entries.slice(0, log.length).map(({ term }, at) => ({ index: log.baseIndex + at + 1, term })),
    configuration: (state: State) => ({ voters: namesIn(state, true), learners: namesIn(state, false) }),
    electionTimeout: RAFT_DEFAULTS.electionTimeout,
    write: put,
    operations: {
      addVoter: (name) => change({ kind: 'add', id: idOf(name), incarnation: 1, as: 'staging' }),
      addLearner: (name) => change({ kind: 'add', id: idOf(name), incarnation: 1, as: 'learner' }),
      promote: (name) => change({ kind: 'promote', id: idOf(name) }),
      demote: (name) => change({ kind: 'demote', id: idOf(name) }),
      remove: (name) => change({ kind: 'remove', id: idOf(name) }),
      transfer: (name) => ({ kind: 'transfer', tag: 0, target: idOf(name) }),
      stepDown: () => ({ kind: 'transfer', tag: 0, target: null }),
    },
  },
});
