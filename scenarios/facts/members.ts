import { committedConfiguration } from '../../core/raft/index.ts';
import type { Configuration, View } from '../properties/cluster.ts';
import { asController, asMember } from '../raft-cluster/types.ts';
import type { NodeIndex } from '../../sim/index.ts';

/** By cluster: the latest configuration that a running node knows to be committed. Plain Raft members are cluster 0. */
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

/** The voters among these members. */
export function votersOf(members: Configuration['members']): readonly NodeIndex[] {
  return members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
}

/** The nodes that are members or may become so: no clients, balancers or services. */
export function memberNodes(view: View): readonly NodeIndex[] {
  const nodes: NodeIndex[] = [];
  for (let node = 0; node < view.nodeCount; node += 1) if (view.isMember(node)) nodes.push(node);
  return nodes;
}
