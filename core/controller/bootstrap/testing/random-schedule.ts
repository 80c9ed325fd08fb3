import type { SeededRandom } from './seeded-random.ts';
import type { BootstrapNetwork } from './bootstrap-network.ts';

/**
 * The actions of a random schedule, each with its minimum and maximum weight. The actual weights are drawn
 * for each run.
 */
const ACTIONS = [
  ['deliver', 30, 60],
  ['sync', 15, 40],
  ['fire', 3, 20],
  ['introduce', 2, 20],
  ['start', 4, 8],
  ['duplicate', 0, 10],
  ['drop', 0, 30],
  ['crash', 0, 5],
  ['wipe', 0, 5],
  ['reserve', 0, 1],
] as const;

/** Applies `steps` random actions and faults to the network, wiping at most `wipesAllowed` disks. */
export function runRandomSchedule(
  network: BootstrapNetwork,
  random: SeededRandom,
  steps: number,
  wipesAllowed: number,
): void {
  const weights = ACTIONS.map(([, min, max]) =>
    min === 0 && random.below(2) === 0 ? 0 : random.between(min, max),
  );
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let wipes = wipesAllowed;
  // Half of the runs start all nodes at once, to reach the first Paxos attempt sooner.
  if (random.below(2) === 0) for (const { id } of network.nodes) network.start(id);
  if (random.below(2) === 0) network.introduceAll();
  for (let i = 0; i < steps; i += 1) {
    const id = random.below(network.nodes.length);
    const message = random.below(Math.max(1, network.inFlight.length));
    let roll = random.below(total);
    const index = weights.findIndex((weight) => (roll -= weight) < 0);
    switch (ACTIONS[index]?.[0]) {
      case 'deliver':
        network.deliver(message);
        break;
      case 'sync':
        network.sync(id);
        break;
      case 'fire':
        network.fire(id);
        break;
      case 'introduce':
        network.introduce(id, random.below(network.nodes.length));
        break;
      case 'start':
        network.start(id);
        break;
      case 'duplicate':
        network.deliver(message, true);
        break;
      case 'drop':
        network.inFlight.splice(message, 1);
        break;
      case 'crash':
        network.crash(id);
        break;
      case 'wipe':
        // Wiping a disk to which nothing was saved would have no effect.
        if (wipes === 0 || network.node(id).disk.incarnation === 0) break;
        network.wipe(id).start(id);
        wipes -= 1;
        break;
      case 'reserve':
        network.node(id).reserved = !network.node(id).reserved;
        break;
      case undefined:
        throw new Error('the random roll exceeds the total weight');
    }
  }
}
