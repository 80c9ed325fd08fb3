import type { Replicated } from '../../../core/controller/index.ts';
import type { RaftResponse } from '../../../core/raft/index.ts';
import type { Micros, NodeIndex, Outbox } from '../../../sim/index.ts';
import { asRaftResponse } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { nodeOf, serverFor, turnAfter } from './balance.ts';
import type { BalancerState, Connection, ForwardedRequest, PendingRequest } from './balancer-state.ts';
import { FORWARDED_KINDS, isReused } from './connections.ts';
import { handshakeAfter, handshakeRequest, handshakesOf, timedHandshakesOf } from './handshakes.ts';
import type { Handshake } from './handshakes.ts';
import { retryAfterRefusal } from './retries.ts';

type Out = Outbox<ClusterTypes>;
type Message = ClusterTypes['Message'];

/** A controller's response to a client. */
type Response = RaftResponse<Replicated> | Extract<Message, { kind: 'joined' | 'operated' }>;

/** Passes a client's request to a server, or a server's response to its client. */
export function route(
  state: BalancerState,
  from: NodeIndex,
  message: Message,
  now: Micros,
  out: Out,
): BalancerState {
  const response =
    message.kind === 'joined' || message.kind === 'operated' ? message : asRaftResponse(message);
  if (response !== undefined) return forwardResponse(state, response, out);
  if (!isForwardedRequest(message)) return state;
  const known = state.connections.find(({ client }) => client === from);
  const open = known !== undefined && isReused(known, message.tag) ? known.server : null;
  const kept = state.fixed.settings.mode === 'tcp' ? open : null;
  const pending = { request: message, retries: 0, retryAt: null, refusedBy: null };
  return forwardRequest(state, { client: from, pending, kept, open }, now, out);
}

function isForwardedRequest(message: Message): message is ForwardedRequest {
  return FORWARDED_KINDS.includes(message.kind);
}

/** An attempt to pass a client's request to a server. */
interface Attempt {
  readonly client: NodeIndex;
  readonly pending: PendingRequest;
  /** The index of the server that must get the request, or null if one that is up is chosen. */
  readonly kept: number | null;
  /** The index of the server to which the client has an open connection, or null. */
  readonly open: number | null;
}

/** Forwards a client's request, or starts to open a connection for it. */
function forwardRequest(
  state: BalancerState,
  { client, pending, kept, open }: Attempt,
  now: Micros,
  out: Out,
): BalancerState {
  const { fixed, turn } = state;
  const { request } = pending;
  const clientTag = request.tag;
  const server = kept ?? serverFor(state, client, pending.refusedBy);
  const node = nodeOf(state, server);
  if (server === null || node === undefined) {
    out.send(client, { kind: 'balancer-refusal', tag: clientTag, reason: 'NO_SERVER' });
    return withConnection(state, { client, server: null, clientTag, tag: null, refused: false });
  }
  const tag = state.tag + 1;
  const chosen = { ...state, turn: kept === null ? turnAfter(state, server) : turn, tag };
  const connection = { client, server, clientTag, tag, refused: false, pending };
  const [handshake] = server === open ? [] : handshakesOf(fixed.settings, 'client');
  if (handshake === undefined) {
    out.send(node, { ...request, tag });
    return withConnection(chosen, connection);
  }
  out.send(node, handshakeRequest(handshake, tag));
  const { connectTimeout } = fixed.settings;
  const opening = { handshake, deadline: connectTimeout === undefined ? null : now + connectTimeout };
  return withRetryTimer(
    withConnection(chosen, { ...connection, pending: { ...pending, opening } }),
    now,
    out,
  );
}

/** Continues a client's connection after a handshake, with the next one or with the request. */
export function onConnected(
  state: BalancerState,
  tag: number,
  completed: Handshake,
  out: Out,
): BalancerState {
  const { settings } = state.fixed;
  const connection = state.connections.find((each) => each.tag === tag);
  const node = nodeOf(state, connection?.server ?? null);
  if (connection?.pending === undefined || node === undefined) return state;
  const { opening, ...pending } = connection.pending;
  if (opening?.handshake !== completed) return state;
  const handshake = handshakeAfter(completed, settings, 'client');
  if (handshake === null) {
    out.send(node, { ...pending.request, tag });
    return withConnection(state, { ...connection, pending });
  }
  out.send(node, handshakeRequest(handshake, tag));
  const deadline = timedHandshakesOf(settings, 'client').includes(handshake) ? opening.deadline : null;
  return withConnection(state, { ...connection, pending: { ...pending, opening: { handshake, deadline } } });
}

/** Returns a server's response to its client, if the client is still waiting for it. */
function forwardResponse(state: BalancerState, response: Response, out: Out): BalancerState {
  const connection = state.connections.find(({ tag }) => tag === response.tag);
  if (connection === undefined) return state;
  const { client, server, clientTag } = connection;
  out.send(client, { ...response, tag: clientTag });
  const refused =
    response.kind === 'refused' || ('outcome' in response && response.outcome.kind === 'refused');
  return withConnection(state, { client, server, clientTag, tag: null, refused });
}

/**
 * Schedules a retry of the request that a killed server's host has refused, or closes its connection. A request that
 * had already reached the process counts as refused too: its client would reconnect, and meet the same refusals.
 */
export function onRefused(state: BalancerState, refused: number, now: Micros, out: Out): BalancerState {
  const connection = state.connections.find(({ tag }) => tag === refused);
  return connection === undefined ? state : failAttempt(state, connection, 'refused', now, out);
}

/** Schedules the next attempt to connect, or closes the client's connection after the last. A timeout needs no delay. */
function failAttempt(
  state: BalancerState,
  connection: Connection,
  cause: 'refused' | 'timeout',
  now: Micros,
  out: Out,
): BalancerState {
  const { pending, server } = connection;
  if (server === null || pending === undefined || pending.retryAt !== null) return state;
  const retries = pending.retries + 1;
  const next = retryAfterRefusal(state, server, retries);
  if (next === null) return withConnection(state, closed(connection, out));
  const retryAt = cause === 'timeout' ? now : now + next.delay;
  const waiting = withConnection(state, {
    ...connection,
    server: next.isRedispatched ? null : server,
    pending: { request: pending.request, retries, retryAt, refusedBy: server },
  });
  return withRetryTimer(waiting, now, out);
}

/** Returns the local time of a connection's retry or connect timeout, or Infinity. */
function dueTimeOf({ pending }: Connection): Micros {
  return pending?.retryAt ?? pending?.opening?.deadline ?? Infinity;
}

/** Handles the first retry or connect timeout that is due. */
export function retry(state: BalancerState, now: Micros, out: Out): BalancerState {
  const due = state.connections.find((connection) => dueTimeOf(connection) <= now);
  if (due?.pending === undefined) return withRetryTimer(state, now, out);
  if (due.pending.retryAt === null)
    return withRetryTimer(failAttempt(state, due, 'timeout', now, out), now, out);
  const attempt = {
    client: due.client,
    pending: { ...due.pending, retryAt: null },
    kept: due.server,
    open: null,
  };
  return withRetryTimer(forwardRequest(state, attempt, now, out), now, out);
}

/** Sets the timer, which follows the two timers of each server, to the earliest retry or connect timeout. */
function withRetryTimer(state: BalancerState, now: Micros, out: Out): BalancerState {
  const earliest = Math.min(...state.connections.map(dueTimeOf));
  const delay = Math.max(0, earliest - now);
  if (earliest < Infinity) out.setTimer(2 * state.backends.length, delay, delay);
  return state;
}

/** Closes all client connections to a server, as HAProxy's `on-marked-down shutdown-sessions` does. */
export function closeConnections(
  connections: readonly Connection[],
  server: number,
  out: Out,
): readonly Connection[] {
  return connections.map((connection) =>
    connection.server === server ? closed(connection, out) : connection,
  );
}

/** Forgets the idle connections to a server whose process has ended, because its host has closed them. */
export function withoutIdle(state: BalancerState, server: number): BalancerState {
  const connections = state.connections.map((each) =>
    each.server === server && each.tag === null ? { ...each, server: null } : each,
  );
  return { ...state, connections };
}

/** Closes a connection, which fails the request that it carries. */
function closed({ client, clientTag, tag }: Connection, out: Out): Connection {
  if (tag !== null) out.send(client, { kind: 'balancer-refusal', tag: clientTag, reason: 'CLOSED' });
  return { client, server: null, clientTag, tag: null, refused: false };
}

function withConnection(state: BalancerState, connection: Connection): BalancerState {
  const { fixed, backends, turn, tag } = state;
  const at = state.connections.findIndex(({ client }) => client === connection.client);
  const connections = at < 0 ? [...state.connections, connection] : state.connections.with(at, connection);
  return { fixed, backends, connections, turn, tag };
}
