import type { NodeIndex } from '../../../sim/index.ts';
import type { BalancerState, Connection, ForwardedRequest } from './balancer-state.ts';
import { isUp } from './server-health.ts';

/** The kinds of request that the load balancer forwards, which are all kinds that clients send. */
export const FORWARDED_KINDS: readonly string[] = [
  'open-session',
  'command',
  'read',
  'change',
  'transfer',
  'join',
  'operate',
] satisfies readonly ForwardedRequest['kind'][];

/** A client whose connection goes to a server that is down. */
export interface HeldClient {
  readonly client: NodeIndex;
  readonly server: NodeIndex;
}

/**
 * Returns the clients that stay connected to servers that are marked down, as in tcp mode without
 * `shutdown-sessions`.
 */
export function heldClients({ fixed, backends, connections }: BalancerState): readonly HeldClient[] {
  if (fixed.settings.mode !== 'tcp') return [];
  return connections.flatMap(({ client, server: position }) => {
    if (position === null) return [];
    const server = fixed.servers[position];
    const health = backends[position]?.health;
    if (server === undefined || health === undefined || isUp(health, fixed.settings)) return [];
    return [{ client, server }];
  });
}

/**
 * Whether a client sends its next request over its existing connection. It opens a new one if its previous
 * request has no response yet, or if it sends a different request after a refusal.
 */
export function isReused({ server, tag, clientTag, refused }: Connection, next: number): boolean {
  return server !== null && tag === null && (!refused || clientTag === next);
}
