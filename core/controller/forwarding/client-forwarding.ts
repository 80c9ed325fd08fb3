/*
 * A follower forwards its clients' requests to the leader, as OpenZiti's `Dispatch` does with writes: once, and only
 * to the leader that it knows. Retries are the client's job, and its session keeps them from being applied twice.
 * The leader keeps no state for this, and treats a forwarded request like one from its own client.
 */

import type { Micros, NodeId } from '../../process/process.ts';
import type { LogIndex, RaftState } from '../../raft/index.ts';
import type { ClientRequest, ClientResponse } from '../client-request.ts';
import type { Replicated } from '../replicated/replicated.ts';

/** How long a follower waits for the leader's response, and then again until it has applied the write itself. */
export const FORWARD_TIMEOUT: Micros = 5_000_000;

/** A client's request on its way to the leader of `cluster`, or the response. Its `tag` is the follower's own. */
export type ForwardMessage =
  | { readonly kind: 'forward'; readonly cluster: number; readonly request: ClientRequest }
  | { readonly kind: 'forward-response'; readonly response: ClientResponse };

/** A forwarded request to which the client has no response yet. */
interface PendingRequest {
  /** The id under which the host has delivered the request. */
  readonly id: number;
  /** The request, with the client's tag. */
  readonly request: ClientRequest;
  /** The tag with which the request was forwarded. */
  readonly tag: number;
  readonly cluster: number;
  readonly deadline: Micros;
  /** The leader's response, or null until it has arrived. */
  readonly response: ClientResponse | null;
}

/** The clients' requests that a controller has forwarded since its start. */
export interface ForwardedRequests {
  readonly count: number;
  /** Sorted by deadline. */
  readonly pending: readonly PendingRequest[];
}

/** The part of a controller's state that forwarding reads. */
interface Follower {
  readonly fixed: { readonly startIncarnation: number };
  readonly raft: RaftState<Replicated>;
  readonly cluster: number;
  readonly forwarded?: ForwardedRequests | undefined;
}

/** The effects of forwarding. */
export interface ForwardOutbox {
  send(to: NodeId, message: ForwardMessage): void;
  respondToClient(id: number, response: ClientResponse): void;
  /** Sets the timer whose expiry calls {@link onForwardTimer}. */
  expireForwardedAfter(delay: Micros): void;
}

const NOTHING_FORWARDED: ForwardedRequests = { count: 0, pending: [] };

/**
 * The distance between the first tags of two starts of a process, so that a response from before a restart matches
 * no request after it. Incarnations are below 2^40, which leaves room to count on.
 */
const TAGS_PER_INCARNATION = 2 ** 12;

/** Returns whether this controller knows another one as leader, and has room for one more request. */
export function canForward({ raft, forwarded = NOTHING_FORWARDED }: Follower): boolean {
  const { leader, fixed, durable } = raft;
  if (leader < 0 || leader === fixed.self || durable.removed) return false;
  return forwarded.pending.length < fixed.options.maxPending;
}

/** Sends a client's request to the leader. */
export function forward(
  { fixed, raft, cluster, forwarded: { count, pending } = NOTHING_FORWARDED }: Follower,
  id: number,
  request: ClientRequest,
  now: Micros,
  out: ForwardOutbox,
): ForwardedRequests {
  const tag = fixed.startIncarnation * TAGS_PER_INCARNATION + count;
  out.send(raft.leader, { kind: 'forward', cluster, request: { ...request, tag } });
  if (pending.length === 0) out.expireForwardedAfter(FORWARD_TIMEOUT);
  const added = { id, request, tag, cluster, deadline: now + FORWARD_TIMEOUT, response: null };
  return { count: count + 1, pending: [...pending, added] };
}

/** Records the leader's response, and starts the second timeout. Duplicates and late responses are ignored. */
export function onForwardResponse(
  { forwarded }: Follower,
  response: ClientResponse,
  now: Micros,
): ForwardedRequests | undefined {
  const found = forwarded?.pending.find(({ tag }) => tag === response.tag);
  if (forwarded === undefined || found?.response !== null) return forwarded;
  const others = forwarded.pending.filter((each) => each !== found);
  return {
    count: forwarded.count,
    pending: [...others, { ...found, deadline: now + FORWARD_TIMEOUT, response }],
  };
}

/** Responds to the clients whose requests are complete or have timed out. It runs at the end of every step. */
export function completeForwarded(
  follower: Follower,
  now: Micros,
  out: ForwardOutbox,
): ForwardedRequests | undefined {
  const { forwarded } = follower;
  if (forwarded === undefined || forwarded.pending.length === 0) return forwarded;
  const pending: PendingRequest[] = [];
  for (const each of forwarded.pending) {
    const response = responseTo(each, follower, now);
    if (response === null) pending.push(each);
    else out.respondToClient(each.id, { ...response, tag: each.request.tag });
  }
  return pending.length === forwarded.pending.length ? forwarded : { count: forwarded.count, pending };
}

/** Sets the timer for the earliest deadline that has not passed. */
export function onForwardTimer({ forwarded }: Follower, now: Micros, out: ForwardOutbox): void {
  const next = forwarded?.pending.find(({ deadline }) => deadline > now);
  if (next !== undefined) out.expireForwardedAfter(next.deadline - now);
}

/** Returns the response that the client gets now, or null if it must wait. */
function responseTo(pending: PendingRequest, follower: Follower, now: Micros): ClientResponse | null {
  const { request, deadline, response } = pending;
  // The log of another cluster says nothing about this request.
  if (pending.cluster === follower.cluster) {
    if (response !== null && writtenAt(response) <= follower.raft.replica.applied) return response;
    if (now < deadline) return null;
  }
  return unknownOutcome(request);
}

/** Returns the response to a request that a leader may have received. It may have appended a write, whereas a read has no effect. */
export function unknownOutcome({ kind, tag }: ClientRequest): ClientResponse {
  return { kind: 'refused', tag, reason: kind === 'read' ? 'BUSY' : 'UNKNOWN_OUTCOME', leader: null };
}

/** Returns the index of the entry that a response acknowledges, or 0 if there is none. */
export function writtenAt(response: ClientResponse): LogIndex {
  if (response.kind === 'session') return response.session;
  return response.kind === 'result' ? response.index : 0;
}

/** Returns the response to a forwarded request that has not reached the leader for which it was meant. */
export function undelivered({ tag }: ClientRequest, leader: NodeId | null): ForwardMessage {
  return { kind: 'forward-response', response: { kind: 'refused', tag, reason: 'NOT_LEADER', leader } };
}
