import type { Replicated } from '../../core/controller/index.ts';
import type { RaftResponse } from '../../core/raft/index.ts';
import type { Disk, HostOutbox, Input, Micros, NodeIndex, Outbox, Process } from '../../sim/index.ts';
import { asBalancer, asRaftResponse } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { serverFor } from './balance.ts';
import { CHECK_TARGET } from './balancer-settings.ts';
import type {
  Backend,
  BalancerAction,
  BalancerFixed,
  BalancerState,
  CheckResult,
  Connection,
} from './balancer-state.ts';
import { isReused, FORWARDED_KINDS } from './connections.ts';
import type { ForwardedRequest } from './connections.ts';
import { connectLimit, intervalAfter } from './check-times.ts';
import { healthAfterCheck, isUp, initialHealth } from './server-health.ts';

type Out = Outbox<ClusterTypes> & Pick<HostOutbox<ClusterTypes>, 'tell'>;
type Message = ClusterTypes['Message'];

/**
 * Returns a load balancer that health-checks every server and forwards clients' requests to those that are
 * up. It behaves like HAProxy with `option httpchk` and `http-check expect status 200` (requirement S3.3), or
 * with a plain `check`. A server's next check starts `inter` after the end of the previous one.
 */
export function balancerProcess(fixed: BalancerFixed, names: readonly string[]): Process<ClusterTypes> {
  const { servers, settings } = fixed;
  const timers = [...names.map((name) => `check ${name}`), ...names.map((name) => `timeout ${name}`)];
  return {
    timers,
    start(_self: NodeIndex, _disk: Disk<ClusterTypes>, incarnation: number, _now: Micros, out: Out) {
      // Stagger the first checks, as HAProxy does.
      const health = initialHealth(settings);
      const spread = intervalAfter(health, settings);
      for (let i = 0; i < servers.length; i += 1) {
        const delay = Math.floor((spread * i) / servers.length);
        out.setTimer(i, delay, delay);
      }
      trace(out, { kind: 'balancer-started', servers });
      const backends = servers.map((): Backend => ({ health, check: 0, connected: false }));
      const own = settings.balance === 'random' ? { ...fixed, incarnation } : fixed;
      return { fixed: own, backends, connections: [], turn: 0, tag: 0 };
    },
    step(state: ClusterTypes['State'], input: Input<ClusterTypes>, _now: Micros, out: Out) {
      const balancer = asBalancer(state);
      if (balancer === undefined) return state;
      switch (input.kind) {
        case 'request':
          return balancer;
        case 'receive':
          return onMessage(balancer, input.from, input.message, out);
        case 'timer':
          return input.timer < servers.length
            ? beginCheck(balancer, input.timer, out)
            : timeOutCheck(balancer, input.timer - servers.length, out);
      }
    },
  };
}

function trace(out: Out, did: BalancerAction): void {
  out.tell?.(() => ({ did }));
}

function beginCheck(state: BalancerState, server: number, out: Out): BalancerState {
  const { backends, connections, turn, fixed } = state;
  const tag = state.tag + 1;
  const node = fixed.servers[server];
  if (node === undefined) return state;
  out.send(node, { kind: 'connect', tag });
  const limit = connectLimit(fixed.settings);
  out.setTimer(fixed.servers.length + server, limit, limit);
  const begun = backends.map((backend, i) =>
    i === server ? { health: backend.health, check: tag, connected: false } : backend,
  );
  return { fixed, backends: begun, connections, turn, tag };
}

/**
 * Sends a check's HTTP request once its connection is established, and starts the response timeout if there
 * is one.
 */
function sendCheck(state: BalancerState, server: number, out: Out): BalancerState {
  const { fixed, backends, connections, turn, tag } = state;
  const { timeout } = fixed.settings;
  const node = fixed.servers[server];
  const backend = backends[server];
  if (node === undefined || backend === undefined || backend.connected) return state;
  out.send(node, { kind: 'http', tag: backend.check, method: 'GET', target: CHECK_TARGET });
  if (timeout !== undefined) out.setTimer(fixed.servers.length + server, timeout, timeout);
  const { health, check } = backend;
  const updated = backends.map((each, i) => (i === server ? { health, check, connected: true } : each));
  return { fixed, backends: updated, connections, turn, tag };
}

function timeOutCheck(state: BalancerState, server: number, out: Out): BalancerState {
  const isConnected = state.backends[server]?.connected === true;
  return endCheck(state, server, isConnected ? 'response-timeout' : 'connect-timeout', out);
}

/** Completes the check in progress, if there is one, and updates the server's health. */
function endCheck(state: BalancerState, server: number, result: CheckResult, out: Out): BalancerState {
  const { fixed, backends, connections, turn, tag } = state;
  const backend = backends[server];
  if (backend === undefined || backend.check === 0) return state;
  const { settings, servers } = fixed;
  out.clearTimer(servers.length + server);
  const passed = result === 200 || result === 'connected';
  const health = healthAfterCheck(backend.health, passed, settings);
  const pause = intervalAfter(health, settings);
  out.setTimer(server, pause, pause);
  const after = backends.map((each, i) => (i === server ? { health, check: 0, connected: false } : each));
  const node = servers[server];
  if (node !== undefined && health !== backend.health) {
    trace(out, { kind: 'check-counted', node, passed, result });
    if (isUp(health, settings) !== isUp(backend.health, settings))
      trace(out, { kind: 'server-marked', node, isUp: passed });
  }
  const fell = isUp(backend.health, settings) && !isUp(health, settings);
  const open =
    fell && settings.shutdownSessions === true ? closeConnections(connections, server, out) : connections;
  return { fixed, backends: after, connections: open, turn, tag };
}

/**
 * Closes all client connections to a server that has been marked down, as HAProxy's `on-marked-down
 * shutdown-sessions` does.
 */
function closeConnections(
  connections: readonly Connection[],
  server: number,
  out: Out,
): readonly Connection[] {
  return connections.map((connection) =>
    connection.server === server ? closed(connection, out) : connection,
  );
}

/** Closes a connection, which fails the request that it carries. */
function closed({ client, clientTag, tag }: Connection, out: Out): Connection {
  if (tag !== 0) out.send(client, { kind: 'balancer-refusal', tag: clientTag, reason: 'CLOSED' });
  return { client, server: -1, clientTag, tag: 0, refused: false };
}

function onMessage(state: BalancerState, from: NodeIndex, message: Message, out: Out): BalancerState {
  if (message.kind === 'connected' || message.kind === 'http-response') {
    const server = state.backends.findIndex(({ check }) => check !== 0 && check === message.tag);
    if (server < 0) return state;
    if (message.kind === 'http-response') return endCheck(state, server, message.status, out);
    return state.fixed.settings.check === 'tcp'
      ? endCheck(state, server, 'connected', out)
      : sendCheck(state, server, out);
  }
  if (message.kind === 'connection-refused') return onRefused(state, message.tag, out);
  const response = asResponse(message);
  if (response !== undefined) return forwardResponse(state, response, out);
  return isForwardedRequest(message) ? forwardRequest(state, from, message, out) : state;
}

/** Fails the check or closes the connection that a killed server's host has refused. */
function onRefused(state: BalancerState, refused: number, out: Out): BalancerState {
  const server = state.backends.findIndex(({ check }) => check !== 0 && check === refused);
  if (server >= 0) return endCheck(state, server, 'refused', out);
  const connection = state.connections.find(({ tag }) => tag !== 0 && tag === refused);
  return connection === undefined
    ? state
    : { ...state, connections: withConnection(state, closed(connection, out)) };
}

/** A controller's response to a client. */
type Response = RaftResponse<Replicated> | Extract<Message, { kind: 'joined' | 'operated' }>;

function asResponse(message: Message): Response | undefined {
  return message.kind === 'joined' || message.kind === 'operated' ? message : asRaftResponse(message);
}

function isForwardedRequest(message: Message): message is ForwardedRequest {
  return FORWARDED_KINDS.includes(message.kind);
}

/** Forwards a client's request over its existing connection, or to a newly chosen server that is up. */
function forwardRequest(
  state: BalancerState,
  client: NodeIndex,
  request: ForwardedRequest,
  out: Out,
): BalancerState {
  const { fixed, backends, turn } = state;
  const known = state.connections.find((each) => each.client === client);
  const { mode } = fixed.settings;
  const kept = mode === 'tcp' && known !== undefined && isReused(known, request.tag) ? known.server : -1;
  const server = kept >= 0 ? kept : serverFor(state, client);
  const node = fixed.servers[server];
  if (node === undefined) {
    out.send(client, { kind: 'balancer-refusal', tag: request.tag, reason: 'NO_SERVER' });
    const unrouted = { client, server: -1, clientTag: request.tag, tag: 0, refused: false };
    return { fixed, backends, connections: withConnection(state, unrouted), turn, tag: state.tag };
  }
  const tag = state.tag + 1;
  out.send(node, { ...request, tag });
  const connections = withConnection(state, { client, server, clientTag: request.tag, tag, refused: false });
  return { fixed, backends, connections, turn: kept >= 0 ? turn : server + 1, tag };
}

/** Returns a server's response to its client, if the client is still waiting for it. */
function forwardResponse(state: BalancerState, response: Response, out: Out): BalancerState {
  const connection = state.connections.find(({ tag }) => tag !== 0 && tag === response.tag);
  if (connection === undefined) return state;
  const { client, server, clientTag } = connection;
  out.send(client, { ...response, tag: clientTag });
  const { fixed, backends, turn, tag } = state;
  const refused =
    response.kind === 'refused' || ('outcome' in response && response.outcome.kind === 'refused');
  const connections = withConnection(state, { client, server, clientTag, tag: 0, refused });
  return { fixed, backends, connections, turn, tag };
}

function withConnection(state: BalancerState, connection: Connection): readonly Connection[] {
  const { connections } = state;
  const at = connections.findIndex(({ client }) => client === connection.client);
  if (at < 0) return [...connections, connection];
  return connections.map((each, i) => (i === at ? connection : each));
}
