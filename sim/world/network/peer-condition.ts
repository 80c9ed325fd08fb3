import type { PeerCondition } from '../../primitives/process/host-outbox.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { diskConditionOf } from '../state/simulated-node.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Network } from './network.ts';

/** Returns the condition of the node `other`, and of the links to it, as seen from `node`. */
export function peerOf<T extends ProcessTypes>(
  world: WorldState<T>,
  network: Network<T>,
  node: NodeIndex,
  other: NodeIndex,
): PeerCondition<T> {
  const peer = world.machine(other);
  const links = [network.link(node, other), network.link(other, node)];
  const maxOf = (of: (link: (typeof links)[number]) => number): number => Math.max(...links.map(of));
  const loss = maxOf((link) => link.loss);
  // A node that is about to start for the first time counts as running.
  const runs = (peer.up && !peer.paused) || (peer.starts === 0 && world.now === 0);
  return {
    process: peer.process,
    isReached: runs && loss < 1 && !links.some(({ cut, clogged }) => cut || clogged),
    isPoweredOff: !peer.up && peer.starts > 0,
    latency: [maxOf((link) => link.latencyMin), maxOf((link) => link.latencyMax)],
    loss,
    clock: peer.clock.read(world.now),
    disk: diskConditionOf(peer, world.profile.disk.latency),
  };
}
