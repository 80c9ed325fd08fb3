import type { NodeIndex } from '../../../sim/index.ts';
import type { BalancerState } from './balancer-state.ts';
import { RANDOM_DRAWS } from './balancer-settings.ts';
import { isUp } from './server-health.ts';

/**
 * Returns the index of the server for a client's new connection, according to HAProxy's `balance`, or null if
 * no server is up. It chooses `avoided` only if no other is up.
 */
export function serverFor(
  state: BalancerState,
  client: NodeIndex,
  avoided: number | null = null,
): number | null {
  const { fixed, backends, turn } = state;
  const all = backends.flatMap(({ health }, server) => (isUp(health, fixed.settings) ? [server] : []));
  const up = all.length > 1 ? all.filter((server) => server !== avoided) : all;
  const inTurn = [...up.filter((server) => server >= turn % backends.length), ...up];
  switch (fixed.settings.balance) {
    case 'first':
      return up[0] ?? null;
    case 'source':
      // Clients have consecutive addresses, and HAProxy takes them modulo the number of servers.
      return up[client % up.length] ?? null;
    case 'leastconn':
      return leastBusy(inTurn, state, client);
    case 'random': {
      // Pick the drawn server with the fewest connections.
      const { draws = RANDOM_DRAWS } = fixed.settings;
      const drawn = Array.from({ length: draws }, (_, draw) => draw + 1).flatMap(
        (draw) => up[pseudoRandom(state, draws, draw) % up.length] ?? [],
      );
      return leastBusy(drawn, state, client);
    }
    case undefined:
  }
  return inTurn[0] ?? null;
}

/** Returns the node of the server with this index, if there is one. */
export function nodeOf({ fixed }: BalancerState, server: number | null): NodeIndex | undefined {
  return server === null ? undefined : fixed.servers[server];
}

/**
 * Returns the server whose turn follows that of a chosen one. It is the next that is up now, because in HAProxy a
 * server that comes up later waits behind it.
 */
export function turnAfter({ fixed, backends }: BalancerState, chosen: number): number {
  const marks = backends.map(({ health }) => isUp(health, fixed.settings));
  const later = marks.indexOf(true, chosen + 1);
  return later >= 0 ? later : marks.indexOf(true);
}

/**
 * Returns the first of the servers with the fewest connections, or null if the list is empty. The connection
 * that the client is abandoning is not counted.
 */
function leastBusy(
  servers: readonly number[],
  { fixed, connections }: BalancerState,
  client: NodeIndex,
): number | null {
  const isTcp = fixed.settings.mode === 'tcp';
  const loads = servers.map(
    (server) =>
      connections.filter(
        (each) => each.server === server && each.client !== client && (isTcp || each.tag !== null),
      ).length,
  );
  return servers[loads.indexOf(Math.min(...loads))] ?? null;
}

/**
 * Returns a pseudo-random number. It is derived from the incarnation, because that is a process's only source
 * of randomness.
 */
function pseudoRandom(
  { fixed: { incarnation = 0 }, tag }: BalancerState,
  draws: number,
  draw: number,
): number {
  let value = Math.imul(incarnation ^ Math.imul(draws * tag + draw, 0x9e3779b1), 0x85ebca6b);
  value = Math.imul(value ^ (value >>> 15), 0xc2b2ae35);
  return (value ^ (value >>> 16)) >>> 0;
}
