import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { NamedOutbox, NamedProcess } from '../../primitives/process/process.ts';
import type { ParsedConsensus } from '../declaration.ts';

/** The mistakes that {@link smallRaft} can make. */
export type RaftBug =
  | 'vote-not-saved'
  | 'votes-for-shorter-log'
  | 'refuses-shorter-log'
  | 'ignores-last-term'
  | 'commits-older-term'
  | 'no-truncation'
  | 'stale-vote-counts'
  | 'no-second-election'
  | 'needs-every-vote'
  | 'successor-refuses'
  | 'never-backs-up';

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

interface Durable {
  readonly term: number;
  readonly vote: number | null;
  readonly log: readonly Entry[];
}

interface State extends Durable {
  readonly self: number;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly commit: number;
  readonly voters: readonly number[];
  readonly next: readonly number[];
  readonly match: readonly number[];
}

type Message = { readonly term: number } & (
  | { readonly kind: 'request-vote'; readonly lastIndex: number; readonly lastTerm: number }
  | { readonly kind: 'vote' }
  | {
      readonly kind: 'append';
      readonly index: number;
      readonly termBefore: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    }
  | { readonly kind: 'appended'; readonly index: number; readonly isAccepted: boolean }
);

interface Types {
  readonly State: State;
  readonly Durable: Durable;
  readonly Message: Message;
  readonly Request: unknown;
  readonly Response: 'accepted' | 'refused';
  readonly Note: never;
}

type Out = NamedOutbox<Types>;

const TIMEOUT = 600 * MILLISECOND;
const MAX_BATCH = 8;

/** The names of a cluster's members. */
export const namesOf = (size: number): string[] =>
  Array.from({ length: size }, (_, node) => `raft${node + 1}`);

/** The three fields that most users declare. */
export const BASIC: ParsedConsensus = {
  role: ({ role }: State) => role,
  term: ({ term }: State) => term,
  applied: ({ log, commit }: State) => log.slice(0, commit),
};

/** The declaration that adds the lemmas. */
export const FULL: ParsedConsensus = {
  ...BASIC,
  vote: ({ vote }: State) => (vote === null ? null : `raft${vote + 1}`),
  log: ({ log }: State) => log,
};

/** Raft as in figure 2 of the paper, without snapshots and no-op entries. Every request to the leader adds an entry. */
export function smallRaft(size: number, bug?: RaftBug): NamedProcess<Types> {
  const nodes = Array.from({ length: size }, (_, node) => node);
  const termAt = ({ log }: State, index: number): number => log[index - 1]?.term ?? 0;
  const resetTimer = (out: Out): void => out.setTimer('election', TIMEOUT, 2 * TIMEOUT);
  const saved = (state: State, out: Out): State => {
    out.save({ term: state.term, vote: bug === 'vote-not-saved' ? null : state.vote, log: state.log });
    return state;
  };
  const append = (state: State, to: number, out: Out): void => {
    const index = (state.next[to] ?? 1) - 1;
    const { term, commit, log } = state;
    out.send(to, {
      kind: 'append',
      term,
      index,
      termBefore: termAt(state, index),
      entries: log.slice(index, index + MAX_BATCH),
      commit,
    });
  };
  const broadcast = (state: State, out: Out): State => {
    for (const to of nodes) if (to !== state.self) append(state, to, out);
    out.setTimer('heartbeat', TIMEOUT / 3, TIMEOUT / 3);
    return state;
  };
  const campaign = (before: State, out: Out): State => {
    const { self, log } = before;
    const state = saved(
      { ...before, role: 'candidate', term: before.term + 1, vote: self, voters: [self] },
      out,
    );
    const request = {
      kind: 'request-vote',
      term: state.term,
      lastIndex: log.length,
      lastTerm: termAt(state, log.length),
    } as const;
    for (const to of nodes) if (to !== self) out.send(to, request);
    resetTimer(out);
    return state;
  };
  const countVote = (state: State, from: number, out: Out): State => {
    if (state.role !== 'candidate' || state.voters.includes(from)) return state;
    const voters = [...state.voters, from];
    if (bug === 'needs-every-vote' ? voters.length < size : 2 * voters.length <= size)
      return { ...state, voters };
    out.clearTimer('election');
    return broadcast(
      { ...state, role: 'leader', next: nodes.map(() => state.log.length + 1), match: nodes.map(() => 0) },
      out,
    );
  };
  const handleAppend = (
    state: State,
    from: number,
    message: Message & { kind: 'append' },
    out: Out,
  ): State => {
    const { term, index, termBefore, entries } = message;
    resetTimer(out);
    if (index > state.log.length || termAt(state, index) !== termBefore) {
      out.send(from, {
        kind: 'appended',
        term,
        index: Math.min(index - 1, state.log.length),
        isAccepted: false,
      });
      return { ...state, role: 'follower' };
    }
    const end = index + entries.length;
    const isNew = entries.some((entry) => termAt(state, entry.index) !== entry.term);
    const rest = bug === 'no-truncation' ? state.log.slice(end) : [];
    const stored = isNew
      ? saved({ ...state, log: [...state.log.slice(0, index), ...entries, ...rest] }, out)
      : state;
    out.send(from, { kind: 'appended', term, index: end, isAccepted: true });
    return { ...stored, role: 'follower', commit: Math.max(state.commit, Math.min(message.commit, end)) };
  };
  const handleAppended = (
    before: State,
    from: number,
    message: Message & { kind: 'appended' },
    out: Out,
  ): State => {
    if (before.role !== 'leader' || (!message.isAccepted && bug === 'never-backs-up')) return before;
    const known = before.match[from] ?? 0;
    const match = before.match.with(from, message.isAccepted ? Math.max(known, message.index) : known);
    const state = { ...before, match, next: before.next.with(from, Math.max(known, message.index) + 1) };
    if (state.next[from] !== before.next[from] && message.index < state.log.length) append(state, from, out);
    const stored =
      match.with(state.self, state.log.length).toSorted((a, b) => b - a)[Math.floor(size / 2)] ?? 0;
    const mayCommit = termAt(state, stored) === state.term || bug === 'commits-older-term';
    return mayCommit && stored > state.commit ? { ...state, commit: stored } : state;
  };
  const isUpToDate = ({ lastTerm, lastIndex }: Message & { kind: 'request-vote' }, voter: State): boolean => {
    const [termLead, indexLead] = [lastTerm - termAt(voter, voter.log.length), lastIndex - voter.log.length];
    if (bug === 'refuses-shorter-log') return termLead >= 0 && indexLead >= 0;
    if (bug === 'ignores-last-term') return indexLead >= 0;
    return (termLead || indexLead) >= 0 || bug === 'votes-for-shorter-log';
  };
  const receive = (before: State, from: number, message: Message, out: Out): State => {
    if (message.term < before.term)
      return bug === 'stale-vote-counts' && message.kind === 'vote' ? countVote(before, from, out) : before;
    const isNewer = message.term > before.term;
    if (isNewer && before.role === 'leader') resetTimer(out);
    const state = isNewer
      ? saved({ ...before, term: message.term, vote: null, role: 'follower' }, out)
      : before;
    if (message.kind === 'vote') return countVote(state, from, out);
    if (message.kind === 'append') return handleAppend(state, from, message, out);
    if (message.kind === 'appended') return handleAppended(state, from, message, out);
    if ((state.vote ?? from) !== from || !isUpToDate(message, state)) return state;
    const voted = saved({ ...state, vote: from }, out);
    out.send(from, { kind: 'vote', term: state.term });
    resetTimer(out);
    return voted;
  };
  return {
    timers: ['election', 'heartbeat'],
    start(self, disk, _incarnation, _now, out) {
      resetTimer(out);
      const durable = disk.kind === 'durable' ? disk.durable : { term: 0, vote: null, log: [] };
      return { ...durable, self, role: 'follower', commit: 0, voters: [], next: [], match: [] };
    },
    step(state, input, _now, out) {
      if (input.kind === 'receive') return receive(state, input.from, input.message, out);
      if (input.kind === 'timer' && input.name === 'heartbeat')
        return state.role === 'leader' ? broadcast(state, out) : state;
      if (input.kind === 'timer')
        return state.role === 'candidate' && bug === 'no-second-election' ? state : campaign(state, out);
      const isSuccessor = state.log.some(({ term }) => term < state.term);
      const accepts = state.role === 'leader' && !(bug === 'successor-refuses' && isSuccessor);
      out.respond(input.id, accepts ? 'accepted' : 'refused');
      if (!accepts) return state;
      const entry = {
        index: state.log.length + 1,
        term: state.term,
        command: JSON.stringify([input.id, input.body]),
      };
      return broadcast(saved({ ...state, log: [...state.log, entry] }, out), out);
    },
  };
}
