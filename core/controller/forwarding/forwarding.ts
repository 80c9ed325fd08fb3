import type { Micros, NodeId } from '../../process/process.ts';
import { limitOf } from '../limits.ts';
import type { LoweredLimits } from '../limits.ts';

/** Timeout and retry interval for forwarding a request to the leader, in microseconds of local time. */
export interface ForwardingSettings {
  /** The time within which the node responds to its client, with or without a leader (requirement S2.7). */
  readonly timeout: Micros;
  /** The interval between two attempts to reach the leader. */
  readonly retryInterval: Micros;
}

/** The node state that request forwarding reads. */
export interface ForwardingContext extends LoweredLimits {
  readonly now: Micros;
  /**
   * A number that identifies this start of the process. It keeps the ids of forwarded requests unique across
   * restarts.
   */
  readonly startIncarnation: number;
  /** This node's cluster id; 0 for none. */
  readonly cluster: number;
  /** The known leader of this node's cluster, possibly this node itself, or -1 if it is unknown. */
  readonly leader: NodeId;
  /** This node's current term, which is that of `leader` if there is one. */
  readonly term: number;
  /** Nodes from discovery and gossip, to query for the leader while none is known. */
  readonly contacts: readonly NodeId[];
  /** Whether this node is a member and knows of no removal, so that its configuration follows the cluster's. */
  readonly isMember: boolean;
  /** Index of the latest configuration known to be committed. */
  readonly committedIndex: number;
}

/** A client request that is being forwarded to the leader and has no response yet. */
interface PendingForward<Payload> {
  /**
   * The id under which the host delivered the client's request. The response is sent under this id, and
   * echoes `tag`, a number that the client chose.
   */
  readonly request: number;
  readonly tag: number;
  /** The unique id under which the request is forwarded. It is the same in every retry. */
  readonly forwardId: number;
  readonly payload: Payload;
  /** The local time at which the request times out. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** The number of times the request was sent to a contact. It selects the next contact, round-robin. */
  readonly contactAttempts: number;
  /**
   * The leader named by the last redirect, or -1 if there is none. `hintedTerm` and `hintedCluster` are its
   * term and cluster id.
   */
  readonly hintedLeader: NodeId;
  readonly hintedTerm: number;
  readonly hintedCluster: number;
  /**
   * The id of the cluster whose leader was first sent the request, or 0 before that. Retries go only to that
   * cluster, even if this node joins another one in the meantime.
   */
  readonly cluster: number;
  /** The highest term whose leader was sent the request; -1 for none. Refusals from earlier terms are ignored. */
  readonly sentTerm: number;
  /** The first leader that was sent the request; -1 for none. */
  readonly firstLeader: NodeId;
  /** The term of the first leader that was sent the request, or -1 if none was. */
  readonly firstTerm: number;
  /**
   * The log index of the configuration in which the leader reported the request as fulfilled, or -1 until
   * then. This node responds to its client only once it knows that configuration to be committed.
   */
  readonly succeededAt: number;
  /** Whether the request was a no-op, because the desired state already held. */
  readonly unchanged: boolean;
}

/** The pending forwarded requests of a node. */
export interface ForwardingState<Payload> {
  /** Number of requests since this process started. */
  readonly count: number;
  readonly pending: readonly PendingForward<Payload>[];
}

/**
 * A forwarded request that is ready to be sent. It goes to the leader of `term`, or, if `term` is -1, to a
 * node that may know the leader.
 */
interface OutgoingRequest<Payload> {
  readonly to: NodeId;
  readonly forwardId: number;
  readonly term: number;
  /** The leader's cluster id, or 0 if the request goes to a contact. */
  readonly cluster: number;
  /**
   * The first leader to which this request was sent, which may be the current destination `to`, or -1 if it
   * was sent to no leader.
   */
  readonly firstLeader: NodeId;
  readonly payload: Payload;
}

/** The forwarding state of a node with no pending requests. */
export const NO_FORWARDED_REQUESTS = { count: 0, pending: [] } as const;

/**
 * The distance between consecutive ids of forwarded requests. An id is `incarnation + n * STRIDE`, with
 * incarnations below 2^40. `n` wraps at 8,192, long after its previous request has completed.
 */
const STRIDE = 2 ** 40;
const STRIDES = 2 ** 13;

/** Adds a pending request; null if too many are pending. */
export function withRequest<Payload>(
  forwarding: ForwardingState<Payload>,
  request: number,
  tag: number,
  payload: Payload,
  settings: ForwardingSettings,
  context: ForwardingContext,
): ForwardingState<Payload> | null {
  if (forwarding.pending.length >= limitOf('forwardedRequests', context)) return null;
  const pending: PendingForward<Payload> = {
    request,
    tag,
    forwardId: context.startIncarnation + (forwarding.count % STRIDES) * STRIDE,
    payload,
    deadline: context.now + settings.timeout,
    retryAt: context.now,
    contactAttempts: 0,
    hintedLeader: -1,
    hintedTerm: -1,
    hintedCluster: 0,
    cluster: 0,
    sentTerm: -1,
    firstLeader: -1,
    firstTerm: -1,
    succeededAt: -1,
    unchanged: false,
  };
  return { count: forwarding.count + 1, pending: [...forwarding.pending, pending] };
}

/** Returns the requests to send now, with their destinations, and schedules each for a retry one interval later. */
export function takeDueRequests<Payload>(
  forwarding: ForwardingState<Payload>,
  settings: ForwardingSettings,
  context: ForwardingContext,
): {
  readonly forwarding: ForwardingState<Payload>;
  readonly dispatches: readonly OutgoingRequest<Payload>[];
} {
  if (!forwarding.pending.some((each) => isDue(each, context.now))) return { forwarding, dispatches: [] };
  const dispatches: OutgoingRequest<Payload>[] = [];
  const pending = forwarding.pending.map((each) => {
    if (!isDue(each, context.now)) return each;
    const dispatch = chooseDestination(each, context);
    if (dispatch !== null) dispatches.push(dispatch);
    return recordSend(each, dispatch, context.now + settings.retryInterval);
  });
  return { forwarding: { count: forwarding.count, pending }, dispatches };
}

function isDue<Payload>(pending: PendingForward<Payload>, now: Micros): boolean {
  return pending.retryAt <= now && pending.succeededAt < 0;
}

function chooseDestination<Payload>(
  pending: PendingForward<Payload>,
  context: ForwardingContext,
): OutgoingRequest<Payload> | null {
  const { forwardId, payload, contactAttempts, hintedLeader, hintedTerm, hintedCluster } = pending;
  const isHinted = hintedLeader >= 0 && mayReceive(pending, hintedCluster, hintedTerm);
  // A redirect to a later term wins over the known leader, which would return the same redirect forever.
  const isLater = isHinted && hintedCluster === context.cluster && hintedTerm > context.term;
  if (!isLater && context.leader >= 0 && mayReceive(pending, context.cluster, context.term)) {
    return toLeader(pending, context.leader, context.term, context.cluster);
  }
  // A redirect is used once: the next attempt looks up the leader again, so that a lost leader is not retried
  // forever.
  if (isHinted) return toLeader(pending, hintedLeader, hintedTerm, hintedCluster);
  const contact = context.contacts[contactAttempts % Math.max(1, context.contacts.length)];
  return contact === undefined
    ? null
    : { to: contact, forwardId, term: -1, cluster: 0, firstLeader: -1, payload };
}

function toLeader<Payload>(
  { forwardId, payload, firstLeader }: PendingForward<Payload>,
  leader: NodeId,
  term: number,
  cluster: number,
): OutgoingRequest<Payload> {
  return {
    to: leader,
    forwardId,
    term,
    cluster,
    firstLeader: firstLeader < 0 ? leader : firstLeader,
    payload,
  };
}

/**
 * Returns whether the leader of this cluster and term may receive the request. It must belong to the same
 * cluster as the first leader tried, and its term must not be earlier than any already tried.
 */
function mayReceive<Payload>(pending: PendingForward<Payload>, cluster: number, term: number): boolean {
  return (pending.cluster === 0 || pending.cluster === cluster) && term >= pending.sentTerm;
}

/** Records a send attempt: schedules the retry, clears the redirect and notes the leader that was tried. */
function recordSend<Payload>(
  pending: PendingForward<Payload>,
  dispatch: OutgoingRequest<Payload> | null,
  retryAt: Micros,
): PendingForward<Payload> {
  const toContact = dispatch !== null && dispatch.term < 0;
  return {
    ...pending,
    retryAt,
    contactAttempts: toContact ? pending.contactAttempts + 1 : pending.contactAttempts,
    hintedLeader: -1,
    hintedTerm: -1,
    hintedCluster: 0,
    cluster: dispatch === null || toContact ? pending.cluster : dispatch.cluster,
    sentTerm: dispatch === null ? pending.sentTerm : Math.max(pending.sentTerm, dispatch.term),
    firstLeader: dispatch === null || toContact ? pending.firstLeader : dispatch.firstLeader,
    firstTerm: pending.firstTerm < 0 && dispatch !== null ? dispatch.term : pending.firstTerm,
  };
}

/** Response of a node that is not the addressed leader: the leader that it knows. */
export interface Redirect {
  readonly ask: number;
  readonly leader: NodeId;
  readonly term: number;
  readonly cluster: number;
}

/** Builds the redirect for a request addressed to another leader. */
export function redirect<Kind extends string>(
  kind: Kind,
  forwardId: number,
  { leader, term, cluster }: ForwardingContext,
): Redirect & { readonly kind: Kind } {
  return { kind, ask: forwardId, leader, term, cluster };
}

/**
 * Returns whether a forwarded request is meant for a leader of this node's term and cluster. A node that was wiped
 * can lead another cluster in the same term.
 */
export function isAddressedTo(
  { term, cluster }: ForwardingContext,
  request: { readonly term: number; readonly cluster: number },
): boolean {
  return request.term === term && request.cluster === cluster;
}

/**
 * Handles a redirect: the request is resent at once if the leader's term is later than any tried. Contacts may
 * belong to other clusters, whose leaders only a blank node may choose.
 */
export function onRedirect<Payload>(
  forwarding: ForwardingState<Payload>,
  { ask: forwardId, leader, term, cluster }: Redirect,
  { now, cluster: own }: ForwardingContext,
): ForwardingState<Payload> {
  return updatePending(forwarding, forwardId, (each) => {
    if (each.cluster === 0 && own !== 0 && own !== cluster) return each;
    if (leader < 0 || !mayReceive(each, cluster, term) || each.succeededAt >= 0) return each;
    return {
      ...each,
      // A leader that was already tried waits for the retry interval, or two nodes that redirect to each other would
      // cause a busy loop.
      retryAt: term > each.sentTerm ? now : each.retryAt,
      hintedLeader: leader,
      hintedTerm: term,
      hintedCluster: cluster,
    };
  });
}

/**
 * Records that a leader has reported the success of a forwarded request, as of the configuration at `index`.
 */
export function recordSuccess<Payload>(
  forwarding: ForwardingState<Payload>,
  forwardId: number,
  index: number,
  unchanged: boolean,
): ForwardingState<Payload> {
  return updatePending(forwarding, forwardId, (each) => ({
    ...each,
    succeededAt: Math.max(index, each.succeededAt),
    unchanged,
  }));
}

function updatePending<Payload>(
  forwarding: ForwardingState<Payload>,
  forwardId: number,
  alter: (pending: PendingForward<Payload>) => PendingForward<Payload>,
): ForwardingState<Payload> {
  if (!forwarding.pending.some((each) => each.forwardId === forwardId)) return forwarding;
  const pending = forwarding.pending.map((each) => (each.forwardId === forwardId ? alter(each) : each));
  return { count: forwarding.count, pending };
}

/**
 * Returns the pending request to which a refusal from the leader of `term` applies, or undefined if the
 * request has completed or was since sent to a later leader.
 */
export function findRefusedRequest<Payload>(
  forwarding: ForwardingState<Payload>,
  forwardId: number,
  term: number,
): PendingForward<Payload> | undefined {
  return forwarding.pending.find(
    (each) => each.forwardId === forwardId && each.sentTerm === term && each.succeededAt < 0,
  );
}

/** Removes a completed request. */
export function withoutRequest<Payload>(
  forwarding: ForwardingState<Payload>,
  forwardId: number,
): ForwardingState<Payload> {
  return {
    count: forwarding.count,
    pending: forwarding.pending.filter((each) => each.forwardId !== forwardId),
  };
}

/**
 * Returns whether this node may report the success of a forwarded request to its client. The leader must have
 * confirmed it, and this node's own committed configuration must show the change (OpenZiti #2221). A node
 * outside that cluster does not wait for the configuration.
 */
function isVisible<Payload>(pending: PendingForward<Payload>, context: ForwardingContext): boolean {
  if (pending.succeededAt < 0) return false;
  // A node outside that cluster never receives its configuration, so it does not wait.
  if (!context.isMember || context.cluster !== pending.cluster) return true;
  return context.committedIndex >= pending.succeededAt;
}

/**
 * Removes each pending request whose success is visible locally (`isDone`) or that has timed out, and calls
 * `respond` for it.
 */
export function completeRequests<Payload>(
  forwarding: ForwardingState<Payload>,
  context: ForwardingContext,
  respond: (pending: PendingForward<Payload>, isDone: boolean) => void,
): ForwardingState<Payload> {
  let remaining = forwarding;
  for (const each of forwarding.pending) {
    const isDone = isVisible(each, context);
    if (!isDone && context.now < each.deadline) continue;
    respond(each, isDone);
    remaining = withoutRequest(remaining, each.forwardId);
  }
  return remaining;
}

/** Returns the error code and detail for a forwarded request that timed out. */
export function timeoutError<Payload>({
  sentTerm,
}: PendingForward<Payload>): readonly [code: 'NO_LEADER' | 'TIMEOUT', found: string] {
  return sentTerm < 0
    ? ['NO_LEADER', 'no leader was found in time']
    : ['TIMEOUT', 'the leader has not answered in time'];
}

/**
 * Returns the local time of the next retry or timeout of a forwarded request, or `Infinity` if there is none.
 */
export function nextForwardingDeadline<Payload>(forwarding: ForwardingState<Payload>): Micros {
  let due = Infinity;
  for (const each of forwarding.pending) {
    due = Math.min(due, each.deadline, each.succeededAt < 0 ? each.retryAt : Infinity);
  }
  return due;
}

/** The node that forwarded a request, and its id for that request. */
export interface Requester {
  readonly from: NodeId;
  readonly forwardId: number;
}

/** Returns whether both ids are from one start of a node, and `id` is not later than `other`. */
export function isAtOrBefore(id: number, other: number): boolean {
  const distance = (other - id) / STRIDE;
  return Number.isInteger(distance) && (distance + STRIDES) % STRIDES < STRIDES / 2;
}
