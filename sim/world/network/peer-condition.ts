import type { NodeIndex, PeerCondition, ProcessTypes } from '../../process/process.ts';
import { diskConditionOf } from '../state/machine.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Network } from './network.ts';

/** What a node finds when it turns to another one. */
export function peerOf<T extends ProcessTypes>(
  world: WorldState<T>,
  network: Network<T>,
  node: NodeIndex,
  other: NodeIndex,
): PeerCondition<T> {
  const peer = world.machine(other);
  const links = [network.link(node, other), network.link(other, node)];
  const most = (of: (link: (typeof links)[number]) => number): number => Math.max(...links.map(of));
  const loss = most((link) => link.loss);
  // One that is about to start for the first time counts as there.
  const runs = (peer.up && !peer.paused) || (peer.starts === 0 && world.now === 0);
  return {
    process: peer.process,
    isReached: runs && loss < 1 && !links.some(({ cut, clogged }) => cut || clogged),
    isPoweredOff: !peer.up && peer.starts > 0,
    latency: [most((link) => link.latencyMin), most((link) => link.latencyMax)],
    loss,
    clock: peer.clock.read(world.now),
    disk: diskConditionOf(peer, world.profile.disk.latency),
  };
}
