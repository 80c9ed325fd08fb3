import type { Replicated } from '../../core/controller/index.ts';
import type { RaftResponse } from '../../core/raft/index.ts';
import type { Micros, NodeIndex, Outbox } from '../../sim/index.ts';
import { asRaftResponse } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { serverFor, turnAfter } from './balance.ts';
import type { BalancerState, Connection, ForwardedRequest, PendingRequest } from './balancer-state.ts';
import { FORWARDED_KINDS, isReused } from './connections.ts';
import { retryAfterRefusal } from './retries.ts';

type Out = Outbox<ClusterTypes>;
type Message = ClusterTypes['Message'];

/** A controller's response to a client. */
type Response = RaftResponse<Replicated> | Extract<Message, { kind: 'joined' | 'operated' }>;

/** Passes a client's request to a server, or a server's response to its client. */
export function route(state: BalancerState, from: NodeIndex, message: Message, out: Out): BalancerState {
  const response =
    message.kind === 'joined' || message.kind === 'operated' ? message : asRaftResponse(message);
  if (response !== undefined) return forwardResponse(state, response, out);
  if (!isForwardedRequest(message)) return state;
  const known = state.connections.find(({ client }) => client === from);
  const isKept = state.fixed.settings.mode === 'tcp' && known !== undefined && isReused(known, message.tag);
  return forwardRequest(
    state,
    from,
    { request: message, retries: 0, retryAt: null, refusedBy: -1 },
    isKept ? known.server : -1,
    out,
  );
}

function isForwardedRequest(message: Message): message is ForwardedRequest {
  return FORWARDED_KINDS.includes(message.kind);
}

/** Forwards a client's request to the server `kept`, or to a newly chosen server that is up if that is -1. */
function forwardRequest(
  state: BalancerState,
  client: NodeIndex,
  pending: PendingRequest,
  kept: number,
  out: Out,
): BalancerState {
  const { fixed, backends, turn } = state;
  const { request } = pending;
  const clientTag = request.tag;
  const server = kept >= 0 ? kept : serverFor(state, client, pending.refusedBy);
  const node = fixed.servers[server];
  if (node === undefined) {
    out.send(client, { kind: 'balancer-refusal', tag: clientTag, reason: 'NO_SERVER' });
    return withConnection(state, { client, server: -1, clientTag, tag: 0, refused: false });
  }
  const tag = state.tag + 1;
  out.send(node, { ...request, tag });
  const { connections } = withConnection(state, { client, server, clientTag, tag, refused: false, pending });
  return { fixed, backends, connections, turn: kept >= 0 ? turn : turnAfter(state, server), tag };
}

/** Returns a server's response to its client, if the client is still waiting for it. */
function forwardResponse(state: BalancerState, response: Response, out: Out): BalancerState {
  const connection = state.connections.find(({ tag }) => tag !== 0 && tag === response.tag);
  if (connection === undefined) return state;
  const { client, server, clientTag } = connection;
  out.send(client, { ...response, tag: clientTag });
  const refused =
    response.kind === 'refused' || ('outcome' in response && response.outcome.kind === 'refused');
  return withConnection(state, { client, server, clientTag, tag: 0, refused });
}

/**
 * Schedules a retry of the request that a killed server's host has refused, or closes its connection. A request that
 * had already reached the process counts as refused too: its client would reconnect, and meet the same refusals.
 */
export function onRefused(state: BalancerState, refused: number, now: Micros, out: Out): BalancerState {
  const connection = state.connections.find(({ tag }) => tag !== 0 && tag === refused);
  const pending = connection?.pending;
  if (connection === undefined || pending === undefined || pending.retryAt !== null) return state;
  const retries = pending.retries + 1;
  const next = retryAfterRefusal(state, connection.server, retries);
  if (next === null) return withConnection(state, closed(connection, out));
  const waiting = withConnection(state, {
    ...connection,
    server: next.isRedispatched ? -1 : connection.server,
    pending: { request: pending.request, retries, retryAt: now + next.delay, refusedBy: connection.server },
  });
  return withRetryTimer(waiting, now, out);
}

/** Sends the first retry that is due. */
export function retry(state: BalancerState, now: Micros, out: Out): BalancerState {
  const due = state.connections.find(({ pending }) => (pending?.retryAt ?? Infinity) <= now);
  if (due?.pending === undefined) return withRetryTimer(state, now, out);
  const pending = { ...due.pending, retryAt: null };
  return withRetryTimer(forwardRequest(state, due.client, pending, due.server, out), now, out);
}

/** Sets the timer, which follows the two timers of each server, to the earliest retry. */
function withRetryTimer(state: BalancerState, now: Micros, out: Out): BalancerState {
  const earliest = Math.min(...state.connections.map(({ pending }) => pending?.retryAt ?? Infinity));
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
    each.server === server && each.tag === 0 ? { ...each, server: -1 } : each,
  );
  return { ...state, connections };
}

/** Closes a connection, which fails the request that it carries. */
function closed({ client, clientTag, tag }: Connection, out: Out): Connection {
  if (tag !== 0) out.send(client, { kind: 'balancer-refusal', tag: clientTag, reason: 'CLOSED' });
  return { client, server: -1, clientTag, tag: 0, refused: false };
}

function withConnection(state: BalancerState, connection: Connection): BalancerState {
  const { fixed, backends, turn, tag } = state;
  const at = state.connections.findIndex(({ client }) => client === connection.client);
  const connections = at < 0 ? [...state.connections, connection] : state.connections.with(at, connection);
  return { fixed, backends, connections, turn, tag };
}
