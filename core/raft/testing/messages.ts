import type { NodeId } from '../../process/process.ts';
import { assert } from '../types/invariant.ts';
import type { Entry, Term } from '../types/log.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { AppendRequest, AppendResponse, VoteRequest, VoteResponse } from '../types/message.ts';
import { incarnationOf } from './test-disk.ts';
import type { TestCluster } from './test-cluster.ts';
import type { Message } from './test-network.ts';
import type { WordList } from './test-machine.ts';

/** Returns a log entry whose command appends `text` to the word-list state machine. */
export function wordEntry(term: Term, text: string): Entry<WordList> {
  return { kind: 'command', term, session: 0, sequence: 1, command: text };
}

/**
 * Returns a vote request for the first incarnation of node `to`, from a candidate that has the log of a new
 * cluster.
 */
export function voteRequest(to: NodeId, term: Term, changes: Partial<VoteRequest> = {}): VoteRequest {
  return {
    kind: 'vote',
    term,
    to: incarnationOf(to),
    incarnation: 0,
    preVote: false,
    transfer: false,
    lastIndex: 1,
    lastTerm: 1,
    ...changes,
  };
}

/** Returns a granted vote between the first incarnations of two nodes. */
export function grant(
  from: NodeId,
  to: NodeId,
  term: Term,
  changes: Partial<VoteResponse> = {},
): VoteResponse {
  return {
    kind: 'vote-response',
    term,
    to: incarnationOf(to),
    incarnation: incarnationOf(from),
    preVote: false,
    granted: true,
    removedAt: 0,
    ...changes,
  };
}

/** Returns an AppendEntries request for the first incarnation of node `to`. */
export function append(
  to: NodeId,
  term: Term,
  prev: readonly [LogIndex, Term],
  entries: readonly Entry<WordList>[] = [],
  commit: LogIndex = 1,
): AppendRequest<WordList> {
  return {
    kind: 'append',
    term,
    to: incarnationOf(to),
    round: 1,
    sentAt: 0,
    prevIndex: prev[0],
    prevTerm: prev[1],
    entries,
    commit,
  };
}

/** Returns a successful AppendEntries response from the first incarnation of node `from`. */
export function acknowledgement(
  from: NodeId,
  term: Term,
  index: LogIndex,
  changes: Partial<AppendResponse> = {},
): AppendResponse {
  return {
    kind: 'append-response',
    term,
    incarnation: incarnationOf(from),
    round: 1,
    sentAt: 0,
    success: true,
    index,
    conflictTerm: 0,
    conflictIndex: 0,
    ...changes,
  };
}

/** Delivers a message to a node, and returns the node's response to the sender, if any. */
export function exchange(c: TestCluster, from: NodeId, to: NodeId, message: Message): Message | undefined {
  const before = c.flights.length;
  c.receive({ from, to, message });
  const sent = c.flights.splice(before).filter((flight) => flight.to === from);
  assert(sent.length <= 1, 'a message gets at most one answer');
  return sent[0]?.message;
}

/** Removes and returns the messages of one kind that are in flight from one node to another. */
export function take<K extends Message['kind']>(
  c: TestCluster,
  kind: K,
  from: NodeId,
  to: NodeId,
): Extract<Message, { kind: K }>[] {
  const taken = c.drop((flight) => flight.message.kind === kind && flight.from === from && flight.to === to);
  return taken.map((flight) => flight.message as Extract<Message, { kind: K }>);
}
