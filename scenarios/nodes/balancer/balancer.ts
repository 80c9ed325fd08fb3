import type { Disk, HostOutbox, Input, Micros, NodeIndex, Outbox, Process } from '../../../sim/index.ts';
import { asBalancer } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { CHECK_TARGET } from './balancer-settings.ts';
import type { Backend, BalancerAction, BalancerFixed, BalancerState, CheckResult } from './balancer-state.ts';
import { connectLimit, intervalAfter } from './check-times.ts';
import { handshakeAfter, handshakeIn, handshakeRequest } from './handshakes.ts';
import type { Handshake } from './handshakes.ts';
import { closeConnections, onConnected, onRefused, retry, route, withoutIdle } from './routing.ts';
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
  const timers = [
    ...names.map((name) => `check ${name}`),
    ...names.map((name) => `timeout ${name}`),
    'retry',
  ];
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
    step(state: ClusterTypes['State'], input: Input<ClusterTypes>, now: Micros, out: Out) {
      const balancer = asBalancer(state);
      if (balancer === undefined) return state;
      switch (input.kind) {
        case 'request':
          return balancer;
        case 'receive':
          return onMessage(balancer, input.from, input.message, now, out);
        case 'timer':
          if (input.timer === 2 * servers.length) return retry(balancer, now, out);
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
  out.send(node, handshakeRequest('tcp', tag));
  const limit = connectLimit(fixed.settings);
  out.setTimer(fixed.servers.length + server, limit, limit);
  const begun = backends.map((backend, i): Backend =>
    i === server ? { health: backend.health, check: tag, connected: false, handshake: 'tcp' } : backend,
  );
  return { fixed, backends: begun, connections, turn, tag };
}

/** Continues a check after a handshake. A duplicate response has no effect. */
function continueCheck(state: BalancerState, server: number, completed: Handshake, out: Out): BalancerState {
  const { fixed, backends } = state;
  const node = fixed.servers[server];
  const backend = backends[server];
  if (node === undefined || backend?.handshake !== completed) return state;
  const handshake = handshakeAfter(completed, fixed.settings, 'check');
  if (handshake === null)
    return fixed.settings.check === 'tcp'
      ? endCheck(state, server, 'connected', out)
      : sendCheck(state, server, out);
  out.send(node, handshakeRequest(handshake, backend.check));
  return { ...state, backends: backends.with(server, { ...backend, handshake }) };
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
  if (node === undefined || backend === undefined) return state;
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

function onMessage(
  state: BalancerState,
  from: NodeIndex,
  message: Message,
  now: Micros,
  out: Out,
): BalancerState {
  const { kind } = message;
  if (kind === 'connected' || kind === 'http-response' || kind === 'connection-refused') {
    const server = state.backends.findIndex(({ check }) => check !== 0 && check === message.tag);
    if (kind === 'connected')
      return server < 0
        ? onConnected(state, message.tag, handshakeIn(message), out)
        : continueCheck(state, server, handshakeIn(message), out);
    if (server < 0) return kind === 'connection-refused' ? onRefused(state, message.tag, now, out) : state;
    if (kind === 'http-response') return endCheck(state, server, message.status, out);
    return endCheck(withoutIdle(state, server), server, 'refused', out);
  }
  return route(state, from, message, now, out);
}
