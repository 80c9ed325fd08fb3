import {
  configurationAt,
  entryAt,
  holdsLease,
  lastIndex,
  quorumSize,
  termAt,
} from '../../../core/raft/index.ts';
import type { Entry, Machine, RaftResponse, RaftState } from '../../../core/raft/index.ts';
import { always } from '../../../sim/index.ts';
import type { InvariantDetails, StateView, ProcessTypes, PropertyFamily } from '../../../sim/index.ts';

/** The types of a state machine that records every applied command in order. */
export interface CommandLog {
  readonly State: readonly string[];
  readonly Command: string;
  readonly Result: number;
  readonly Query: null;
  readonly Answer: number;
}

/** A state machine that appends each command to a list. Commands and queries return the list's length. */
export const COMMAND_LOG: Machine<CommandLog> = {
  initial: [],
  apply: (state, command) => ({ state: [...state, command], result: state.length + 1 }),
  query: (state) => state.length,
};

type Member = RaftState<CommandLog>;
type World = StateView<Member>;
type Family = PropertyFamily<ProcessTypes>;

interface RunningMember {
  readonly name: string;
  readonly state: Member;
}

function runningMembers(world: World): readonly RunningMember[] {
  const found: RunningMember[] = [];
  for (const name of world.nodes) {
    const state = world.state(name);
    if (state !== undefined) found.push({ name, state });
  }
  return found;
}

/** Declares an invariant of each running member. `wrong` describes the violation, or returns null. */
function ofEach(
  sentence: string,
  wrong: (own: RunningMember, all: readonly RunningMember[], world: World) => string | null,
): Family {
  return always<Member>(sentence, (world) =>
    firstWrong(runningMembers(world), (own, all) => wrong(own, all, world)),
  );
}

/** Declares an invariant of every ordered pair of running members. */
function ofPairs(
  sentence: string,
  wrong: (one: RunningMember, other: RunningMember, world: World) => string | null,
): Family {
  return always<Member>(sentence, (world) => {
    const all = runningMembers(world);
    for (const one of all)
      for (const other of all) {
        const seen = one === other ? null : wrong(one, other, world);
        if (seen !== null) return { nodes: [one.name, other.name], seen };
      }
    return true;
  });
}

function firstWrong(
  all: readonly RunningMember[],
  wrong: (own: RunningMember, all: readonly RunningMember[]) => string | null,
): true | InvariantDetails {
  for (const own of all) {
    const seen = wrong(own, all);
    if (seen !== null) return { nodes: [own.name], seen };
  }
  return true;
}

function isSame(one: Entry<CommandLog>, other: Entry<CommandLog>): boolean {
  if (one.term !== other.term || one.kind !== other.kind) return false;
  return one.kind !== 'command' || other.kind !== 'command' || one.command === other.command;
}

/** Returns whether the first member has the second member's entry at `index`, in its log or in a snapshot. */
function has({ state }: RunningMember, { state: { durable } }: RunningMember, index: number): boolean {
  const { log } = state.durable;
  if (index > lastIndex(state)) return false;
  if (index < log.baseIndex || index < durable.log.baseIndex) return true;
  if (index === log.baseIndex || index === durable.log.baseIndex)
    return termAt(log, index) === termAt(durable.log, index);
  return isSame(entryAt(log, index), entryAt(durable.log, index));
}

/** Returns the first index up to `last` at which `one` lacks the entry of `of`, or null if there is none. */
function firstMissing(one: RunningMember, of: RunningMember, last: number): number | null {
  for (let index = of.state.durable.log.baseIndex; index <= last; index += 1)
    if (!has(one, of, index)) return index;
  return null;
}

/**
 * Raft's safety properties (figure 3 of the paper) and their lemmas, as far as the current states alone can
 * show them.
 */
export const STATE_INVARIANTS: readonly Family[] = [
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
    const fits = replica.machine.every((command, at) => command === theirs.machine[at]);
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

/** The highest term, vote and commit index that a member has had. */
interface MemberHistory {
  readonly term: number;
  readonly vote: number;
  /** The commit index, which is 0 while the member is down, because a crash loses it. */
  readonly commit: number;
}

/**
 * The invariants that compare a member with its own past, such as that its term never decreases. Remembering
 * that past adds few states to the search.
 */
export const HISTORY_INVARIANTS: readonly Family[] = [
  always<Member, readonly MemberHistory[]>('no member takes back its term, its vote or a commit', {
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
      firstWrong(runningMembers(world), ({ name, state: { fixed, durable, commit } }) => {
        const history = memory[fixed.self];
        if (history === undefined) return null;
        if (durable.term < history.term)
          return `${name} is back in term ${durable.term}, after ${history.term}`;
        if (durable.vote !== history.vote) return `${name} has given up its vote in term ${history.term}`;
        return commit < history.commit ? `${name} has committed ${commit}, after ${history.commit}` : null;
      }),
  }),
];

/** The invariants of membership changes. */
export const MEMBERSHIP_INVARIANTS: readonly Family[] = [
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

/** The invariants of leases. */
export const LEASE_INVARIANTS: readonly Family[] = [
  ofPairs('no later term has a leader while a lease lasts', ({ name, state }, other, world) =>
    other.state.role.kind === 'leader' &&
    other.state.durable.term > state.durable.term &&
    holdsLease(state, world.clock(name))
      ? `${name} holds a lease while ${other.name} leads term ${other.state.durable.term}`
      : null,
  ),
];

/** The invariants of clients' reads. */
export const READ_INVARIANTS: readonly Family[] = [
  always<Member, RaftResponse<CommandLog>>(
    'a read shows every write that was confirmed before it',
    ({ responses }) => {
      let isChecked = false;
      for (const { response: read, askedAt, node } of responses)
        for (const { response: write, answeredAt } of responses) {
          if (read.kind !== 'answer' || write.kind !== 'result' || answeredAt >= askedAt) continue;
          if (read.answer < write.result)
            return {
              nodes: [node],
              seen: `${node} reads ${read.answer} commands after command ${write.result}`,
            };
          isChecked = true;
        }
      return isChecked || null;
    },
  ),
];
