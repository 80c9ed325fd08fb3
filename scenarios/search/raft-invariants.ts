import {
  configurationAt,
  entryAt,
  holdsLease,
  lastIndex,
  quorumSize,
  termAt,
} from '../../core/raft/index.ts';
import type { Entry, Machine, RaftResponse, RaftState } from '../../core/raft/index.ts';
import { always } from '../../sim/index.ts';
import type { InvariantDetails, StateView, ProcessTypes, PropertyFamily } from '../../sim/index.ts';

/** A state machine that shows every command which was applied, and in which order. */
export interface Words {
  readonly State: readonly string[];
  readonly Command: string;
  readonly Result: number;
  readonly Query: null;
  readonly Answer: number;
}

/** It answers with the number of its words. */
export const WORDS: Machine<Words> = {
  initial: [],
  apply: (state, command) => ({ state: [...state, command], result: state.length + 1 }),
  query: (state) => state.length,
};

type Member = RaftState<Words>;
type World = StateView<Member>;
type Family = PropertyFamily<ProcessTypes>;

interface Running {
  readonly name: string;
  readonly state: Member;
}

function running(world: World): readonly Running[] {
  const found: Running[] = [];
  for (const name of world.nodes) {
    const state = world.state(name);
    if (state !== undefined) found.push({ name, state });
  }
  return found;
}

/** An invariant of each running member: `wrong` says what is, or returns null. */
function ofEach(
  sentence: string,
  wrong: (own: Running, all: readonly Running[], world: World) => string | null,
): Family {
  return always<Member>(sentence, (world) =>
    firstWrong(running(world), (own, all) => wrong(own, all, world)),
  );
}

/** An invariant of each two running members, in both orders. */
function ofPairs(
  sentence: string,
  wrong: (one: Running, other: Running, world: World) => string | null,
): Family {
  return always<Member>(sentence, (world) => {
    const all = running(world);
    for (const one of all)
      for (const other of all) {
        const seen = one === other ? null : wrong(one, other, world);
        if (seen !== null) return { nodes: [one.name, other.name], seen };
      }
    return true;
  });
}

function firstWrong(
  all: readonly Running[],
  wrong: (own: Running, all: readonly Running[]) => string | null,
): true | InvariantDetails {
  for (const own of all) {
    const seen = wrong(own, all);
    if (seen !== null) return { nodes: [own.name], seen };
  }
  return true;
}

function isSame(one: Entry<Words>, other: Entry<Words>): boolean {
  if (one.term !== other.term || one.kind !== other.kind) return false;
  return one.kind !== 'command' || other.kind !== 'command' || one.command === other.command;
}

/** Whether a member has the entry that another one has at an index, or a snapshot that includes it. */
function has({ state }: Running, { state: { durable } }: Running, index: number): boolean {
  const { log } = state.durable;
  if (index > lastIndex(state)) return false;
  if (index < log.baseIndex || index < durable.log.baseIndex) return true;
  if (index === log.baseIndex || index === durable.log.baseIndex)
    return termAt(log, index) === termAt(durable.log, index);
  return isSame(entryAt(log, index), entryAt(durable.log, index));
}

/** The first of the entries up to `last` of one member that another one lacks; null if there is none. */
function firstMissing(one: Running, of: Running, last: number): number | null {
  for (let index = of.state.durable.log.baseIndex; index <= last; index += 1)
    if (!has(one, of, index)) return index;
  return null;
}

/** The safety of Raft (figure 3 of the paper), and what leads to it, as far as the present states show it. */
export const OF_STATES: readonly Family[] = [
  ofPairs('a term has at most one leader', ({ name, state }, other) =>
    state.role.kind === 'leader' &&
    other.state.role.kind === 'leader' &&
    state.durable.term === other.state.durable.term
      ? `${name} and ${other.name} lead term ${state.durable.term}`
      : null,
  ),
  ofEach('a leader has the votes of a quorum', ({ name, state }, all, { nodes }) => {
    if (state.role.kind !== 'leader' || state.configuration.index > 1) return null;
    const { term } = state.durable;
    const against = all.filter(
      ({ state: { durable } }) =>
        durable.term < term || (durable.term === term && durable.vote !== state.fixed.self),
    );
    const isElected = nodes.length - against.length >= quorumSize(state.configuration);
    return isElected
      ? null
      : `${name} leads term ${term} without the votes of ${against.map((each) => each.name).join(', ')}`;
  }),
  ofPairs('logs that share an entry share all before it', (one, other) => {
    const [own, others] = [one.state.durable.log, other.state.durable.log];
    let last = Math.min(lastIndex(one.state), lastIndex(other.state));
    const first = Math.max(own.baseIndex, others.baseIndex);
    while (last >= first && termAt(own, last) !== termAt(others, last)) last -= 1;
    const index = last < first ? null : firstMissing(one, other, last);
    return index === null ? null : `${one.name} and ${other.name} agree at ${last} and differ at ${index}`;
  }),
  ofEach('a committed entry is in the logs of a quorum', (own, all) => {
    const { commit, configuration } = own.state;
    if (commit > lastIndex(own.state)) return `${own.name} has committed ${commit}, beyond its log`;
    if (configuration.index > 1) return null;
    const voters = configuration.members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
    const without = all.filter(
      (other) => voters.includes(other.state.fixed.self) && !has(other, own, commit),
    );
    const isKept = voters.length - without.length >= quorumSize(configuration);
    return isKept
      ? null
      : `${own.name} has committed ${commit}, which ${without.map(({ name }) => name).join(' and ')} lack`;
  }),
  ofPairs('a leader has all that is committed', (leader, other) => {
    const { role, durable } = leader.state;
    if (role.kind !== 'leader' || durable.term < other.state.durable.term) return null;
    const index = firstMissing(leader, other, other.state.commit);
    return index === null
      ? null
      : `${leader.name} leads term ${durable.term} without entry ${index}, which ${other.name} has committed`;
  }),
  ofPairs('members apply the same commands', ({ name, state: { replica } }, other) => {
    const theirs = other.state.replica;
    if (replica.applied > theirs.applied) return null;
    const fits = replica.machine.every((word, at) => word === theirs.machine[at]);
    if (fits && (replica.applied < theirs.applied || replica.machine.length === theirs.machine.length))
      return null;
    return `${name} has [${replica.machine.join()}] at ${replica.applied}, ${other.name} [${theirs.machine.join()}] at ${theirs.applied}`;
  }),
  ofPairs('a leader knows what its peers have', (leader, peer) => {
    const { role, durable } = leader.state;
    const match = role.kind === 'leader' ? (role.progress[peer.state.fixed.self]?.match ?? 0) : 0;
    if (match === 0 || peer.state.durable.term > durable.term || has(peer, leader, match)) return null;
    return `${leader.name} counts on entry ${match} at ${peer.name}, which lacks it`;
  }),
];

/** What a member has shown of itself, by its position. */
interface Shown {
  readonly term: number;
  readonly vote: number;
  /** 0 while it is down: a crash forgets what is committed. */
  readonly commit: number;
}

/** What only the past shows. It tells few states apart that the members' own states do not. */
export const OF_THE_PAST: readonly Family[] = [
  always<Member, readonly Shown[]>('no member takes back its term, its vote or a commit', {
    initial: [],
    remember: (world, memory) =>
      world.nodes.map((name, node) => {
        const { term = 0, vote = -1, commit = 0 } = memory[node] ?? {};
        const state = world.state(name);
        if (state === undefined) return { term, vote, commit: 0 };
        const now = state.durable;
        const kept = now.term > term || (now.term === term && vote < 0) ? now : { term, vote };
        return { term: kept.term, vote: kept.vote, commit: Math.max(commit, state.commit) };
      }),
    holds: (world, memory) =>
      firstWrong(running(world), ({ name, state: { fixed, durable, commit } }) => {
        const shown = memory[fixed.self];
        if (shown === undefined) return null;
        if (durable.term < shown.term) return `${name} is back in term ${durable.term}, after ${shown.term}`;
        if (durable.vote !== shown.vote) return `${name} has given up its vote in term ${shown.term}`;
        return commit < shown.commit ? `${name} has committed ${commit}, after ${shown.commit}` : null;
      }),
  }),
];

/** What changes of the membership keep to. */
export const OF_MEMBERSHIP: readonly Family[] = [
  ofEach('a member goes by the last configuration that it has', ({ name, state }) => {
    const { index } = configurationAt(state.durable.log, state.durable.snapshot, lastIndex(state));
    return index === state.configuration.index
      ? null
      : `${name} uses the configuration at ${state.configuration.index}, not at ${index}`;
  }),
  ofEach('a leader makes one change at a time, after a commit of its own', ({ name, state }) => {
    const { role, configuration, durable, commit } = state;
    if (role.kind !== 'leader' || configuration.index <= Math.max(role.firstIndex, commit)) return null;
    const before = configurationAt(durable.log, durable.snapshot, configuration.index - 1).index;
    const open = Math.max(before, role.firstIndex);
    return open <= commit
      ? null
      : `${name} has appended a change at ${configuration.index} before ${open} is committed`;
  }),
  ofEach('only voters campaign', ({ name, state: { role, configuration, fixed } }) => {
    const suffrage = configuration.members.find(({ id }) => id === fixed.self)?.suffrage;
    return role.kind.endsWith('candidate') && suffrage !== 'voter'
      ? `${name} is a ${role.kind}, and not a voter`
      : null;
  }),
];

/** What leases promise. */
export const OF_LEASES: readonly Family[] = [
  ofPairs('no later term has a leader while a lease lasts', ({ name, state }, other, world) =>
    other.state.role.kind === 'leader' &&
    other.state.durable.term > state.durable.term &&
    holdsLease(state, world.clock(name))
      ? `${name} holds a lease while ${other.name} leads term ${other.state.durable.term}`
      : null,
  ),
];

/** What clients are promised. */
export const OF_READS: readonly Family[] = [
  always<Member, RaftResponse<Words>>(
    'a read shows every write that was confirmed before it',
    ({ responses }) => {
      let isChecked = false;
      for (const { response: read, askedAt, node } of responses)
        for (const { response: write, answeredAt } of responses) {
          if (read.kind !== 'answer' || write.kind !== 'result' || answeredAt >= askedAt) continue;
          if (read.answer < write.result)
            return { nodes: [node], seen: `${node} reads ${read.answer} words after word ${write.result}` };
          isChecked = true;
        }
      return isChecked || null;
    },
  ),
];
