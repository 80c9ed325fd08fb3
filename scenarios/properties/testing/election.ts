import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterEntry, MemberState } from '../cluster.ts';
import { hasEntry, lastIndexOf, termOf } from '../tracking/log-reading.ts';
import type { MonitorFixture } from './monitor-fixture.ts';
import { withLeaderRole, inTerm, asLeader, noop, options, withImage } from './builders.ts';

/** Returns the state of a running member. */
export function stateOf(fixture: MonitorFixture, node: number): MemberState {
  const state = asMember(fixture.world.state(node));
  if (state === undefined) throw new Error(`node ${node} is no member that is up`);
  return state;
}

/** Returns the entries in a member's log. */
export function entriesOf(fixture: MonitorFixture, node: number): ClusterEntry[] {
  const { log } = stateOf(fixture, node).durable;
  return log.entries.slice(0, log.length);
}

/** Makes a member adopt a higher term without voting. */
export function adopt(fixture: MonitorFixture, node: number, term: number): void {
  const state = stateOf(fixture, node);
  fixture.step(node, {
    ...withImage(state, inTerm(state.durable, term)),
    role: { kind: 'follower', transfer: null },
  });
}

/** Makes a voter grant its vote, save it, and send the response. */
export function vote(fixture: MonitorFixture, voter: number, candidate: number, term: number): void {
  const state = stateOf(fixture, voter);
  const image = inTerm(state.durable, term, candidate);
  const after: MemberState = {
    ...withImage(state, image),
    role: { kind: 'follower', transfer: null },
    leader: -1,
  };
  const { incarnation, log } = stateOf(fixture, candidate).durable;
  const lastIndex = lastIndexOf(log);
  const request = {
    kind: 'vote' as const,
    term,
    to: state.durable.incarnation,
    incarnation,
    preVote: false,
    transfer: false,
    lastIndex,
    lastTerm: termOf(log, lastIndex),
  };
  fixture.step(voter, after, { kind: 'receive', from: candidate, message: request });
  fixture.send(voter, candidate, granted(state.durable.incarnation, term));
}

/** Returns a response that grants a vote or a pre-vote. */
export function granted(
  incarnation: number,
  term: number,
  preVote = false,
): {
  kind: 'vote-response';
  term: number;
  to: number;
  incarnation: number;
  preVote: boolean;
  granted: boolean;
  removedAt: number;
} {
  return { kind: 'vote-response', term, to: 0, incarnation, preVote, granted: true, removedAt: 0 };
}

/** Makes a member request pre-votes, and become a candidate with those of the given nodes. */
export function campaign(fixture: MonitorFixture, node: number, promised: readonly number[]): void {
  const state = stateOf(fixture, node);
  fixture.step(node, { ...state, leader: -1, role: { kind: 'pre-candidate', granted: [node] } });
  const term = state.durable.term + 1;
  const [last, ...others] = promised;
  if (last === undefined) return;
  if (others.length > 0) {
    fixture.step(node, {
      ...stateOf(fixture, node),
      role: { kind: 'pre-candidate', granted: [node, ...others] },
    });
  }
  const image = inTerm(state.durable, term, node);
  const candidate: MemberState = {
    ...withImage(state, image),
    leader: -1,
    role: { kind: 'candidate', transfer: false, granted: [node] },
  };
  fixture.step(node, candidate, { kind: 'receive', from: last, message: granted(last + 1, term, true) });
}

/**
 * Makes a candidate win with these votes and append an entry of its term. `match` holds its peers' match
 * indices.
 */
export function win(
  fixture: MonitorFixture,
  node: number,
  electors: readonly number[],
  match: readonly number[] = [],
): void {
  const state = stateOf(fixture, node);
  const { term } = state.durable;
  const [last] = electors;
  const image = { ...state.durable, log: append(state, noop(term)) };
  const members = state.configuration.members.map((member) => match[member.id] ?? 0);
  const now = fixture.world.localClock(node);
  const leader = asLeader(withImage(state, image), members, { electedAt: now });
  fixture.step(node, leader, {
    kind: 'receive',
    from: last ?? node,
    message: granted((last ?? node) + 1, term),
  });
}

/** Performs a complete election in the next term, after enough time for the vote guards to expire. */
export function elect(
  fixture: MonitorFixture,
  node: number,
  electors: readonly number[],
  match: readonly number[] = [],
): void {
  fixture.pass(2 * options.heartbeatTimeout);
  const latest = Math.max(...[node, ...electors].map((each) => stateOf(fixture, each).durable.term));
  if (stateOf(fixture, node).durable.term < latest) adopt(fixture, node, latest);
  const term = latest + 1;
  campaign(fixture, node, electors);
  for (const elector of electors) vote(fixture, elector, node, term);
  win(fixture, node, electors, match);
}

/** Returns a member's log with one more entry. */
export function append(state: MemberState, entry: ClusterEntry): MemberState['durable']['log'] {
  const { log } = state.durable;
  const entries = [...log.entries.slice(0, log.length), entry];
  return { baseIndex: log.baseIndex, baseTerm: log.baseTerm, entries, length: entries.length };
}

/**
 * Replaces a member's log from index 2 onwards with these entries, and raises its term if they require it.
 */
export function write(fixture: MonitorFixture, node: number, ...entries: ClusterEntry[]): void {
  const state = stateOf(fixture, node);
  const log = { baseIndex: 1, baseTerm: 1, entries, length: entries.length };
  const term = Math.max(state.durable.term, ...entries.map((entry) => entry.term));
  const vote = term > state.durable.term ? -1 : state.durable.vote;
  fixture.step(node, withImage(state, { ...state.durable, log, term, vote }));
}

/**
 * Sets a member's commit index without applying entries. A leader also gets acknowledgements from all peers
 * whose disks have that entry.
 */
export function commit(fixture: MonitorFixture, node: number, index: number): void {
  const state = stateOf(fixture, node);
  if (state.role.kind !== 'leader') {
    fixture.step(node, { ...state, commit: index });
    return;
  }
  const term = termOf(state.durable.log, index);
  const progress = state.role.progress.map((known, id) => {
    const image = known === undefined ? undefined : fixture.world.node(id).durable;
    if (known === undefined || image === undefined || !hasEntry(image, index, term)) return known;
    const match = Math.max(known.match, index);
    return { ...known, match, next: Math.max(known.next, match + 1) };
  });
  fixture.step(node, { ...withLeaderRole(state, { progress }), commit: index });
}

/** Makes a follower hear from its leader now. */
export function hear(fixture: MonitorFixture, node: number, leader: number): void {
  const state = stateOf(fixture, node);
  const image = inTerm(state.durable, stateOf(fixture, leader).durable.term, state.durable.vote);
  const heardAt = fixture.world.localClock(node);
  fixture.step(node, {
    ...withImage(state, image),
    leader,
    heardAt,
    role: { kind: 'follower', transfer: null },
  });
}

/** Makes all peers acknowledge a heartbeat that the leader sent `ago` microseconds earlier. */
export function renew(fixture: MonitorFixture, node: number, ago = 0): void {
  const state = stateOf(fixture, node);
  const quorumSentAt = fixture.world.localClock(node) - ago;
  if (state.role.kind !== 'leader') throw new Error('not a leader');
  const progress = state.role.progress.map((known) =>
    known === undefined ? undefined : { ...known, ackedSentAt: quorumSentAt },
  );
  fixture.step(node, withLeaderRole(state, { quorumSentAt, progress }));
}
