import type { HeldClient } from '../../nodes/balancer/connections.ts';
import type { BalancerState } from '../../nodes/balancer/balancer-state.ts';
import { heldClients } from '../../nodes/balancer/connections.ts';
import { BALANCER } from '../../nodes/raft-cluster/system.ts';
import { asBalancer, asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { View } from '../cluster.ts';
import { nodeOf } from '../../nodes/balancer/balance.ts';

/**
 * Returns the load balancer's node, or -1 if there is none. Its index follows those of members and clients,
 * and precedes those of services.
 */
export function balancerNode(view: View): number {
  for (let node = view.nodeCount - 1; node >= 0 && !view.isMember(node); node -= 1)
    if (view.name(node) === BALANCER) return node;
  return -1;
}

/** Returns the load balancer's state, or undefined if there is no load balancer. */
export function balancerOf(view: View): BalancerState | undefined {
  for (let node = view.nodeCount - 1; node >= 0 && !view.isMember(node); node -= 1) {
    const balancer = asBalancer(view.state(node));
    if (balancer !== undefined) return balancer;
  }
  return undefined;
}

/** Returns the clients that stay connected to a server that is marked down, and that does not forward their requests. */
export function strandedClients(view: View, balancer: BalancerState): readonly HeldClient[] {
  return heldClients(balancer).filter(({ server }) => !forwardsToLeader(view, server));
}

function forwardsToLeader(view: View, server: number): boolean {
  const state = asController(view.state(server));
  if (state?.fixed.settings.forwarding !== true || state.raft.durable.removed) return false;
  return state.raft.leader >= 0 && state.raft.leader !== server;
}

/**
 * Returns whether the load balancer's settings keep a client from reaching the leader. That happens if the
 * client is stranded at a server that is marked down, or if TCP-only health checks, which every member passes,
 * leave it connected to a follower that does not forward.
 */
export function isKeptFromLeader(view: View, client: number): boolean {
  const balancer = balancerOf(view);
  if (balancer === undefined) return false;
  if (strandedClients(view, balancer).some((held) => held.client === client)) return true;
  if (balancer.fixed.settings.check !== 'tcp') return false;
  const server = nodeOf(
    balancer,
    balancer.connections.find((each) => each.client === client)?.server ?? null,
  );
  if (server === undefined || forwardsToLeader(view, server)) return false;
  return asMember(view.state(server))?.role.kind !== 'leader';
}
