import { committedConfiguration } from '../../../core/raft/index.ts';
import type { Configuration, View } from '../../properties/cluster.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { NodeIndex } from '../../../sim/index.ts';

/**
 * Returns each cluster's latest configuration that a running node knows to be committed. Plain Raft members
 * form cluster 0.
 */
export function clusterConfigurations(view: View): ReadonlyMap<number, Configuration> {
  const configurations = new Map<number, Configuration>();
  for (let node = 0; node < view.nodeCount; node += 1) {
    const released = view.state(node);
    const state = asMember(released);
    if (state === undefined) continue;
    const cluster = asController(released)?.cluster ?? 0;
    const configuration = committedConfiguration(state);
    const known = configurations.get(cluster);
    if (known === undefined || known.index < configuration.index) configurations.set(cluster, configuration);
  }
  return configurations;
}

/** Returns the voters among these members. */
export function votersOf(members: Configuration['members']): readonly NodeIndex[] {
  return members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
}

/** Returns the nodes that are or can become members, which excludes clients, balancers and services. */
export function memberNodes(view: View): readonly NodeIndex[] {
  const nodes: NodeIndex[] = [];
  for (let node = 0; node < view.nodeCount; node += 1) if (view.isMember(node)) nodes.push(node);
  return nodes;
}
