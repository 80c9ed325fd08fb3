import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SeededRandom } from './testing/seeded-random.ts';
import { runRandomSchedule } from './testing/random-schedule.ts';
import { BootstrapNetwork } from './testing/bootstrap-network.ts';

const SECOND = 1_000_000;

/**
 * Each case gives the number of nodes, `bootstrapExpect`, and the disks that may be lost. Nodes and lost
 * disks add up to less than twice `bootstrapExpect`.
 */
const deployment = fc
  .record({ expect: fc.integer({ min: 1, max: 4 }), spare: fc.nat(3), wipes: fc.nat(3) })
  .map(({ expect: initialMembers, spare, wipes }) => {
    const nodes = Math.min(initialMembers + spare, 2 * initialMembers - 1);
    return { founders: initialMembers, nodes, wipes: Math.min(wipes, 2 * initialMembers - 1 - nodes) };
  });

describe('cluster bootstrap (S0.5, one-cluster-id)', () => {
  it('chooses at most one initial configuration, under any start order, network faults and disk losses', async () => {
    let chosen = 0;
    await fc.assert(
      fc.property(deployment, fc.integer(), ({ founders: initialMembers, nodes, wipes }, seed) => {
        const network = new BootstrapNetwork(nodes, initialMembers, seed);
        runRandomSchedule(network, new SeededRandom(seed), 800, wipes);
        chosen += network.checker.chosenConfigurations().length;
      }),
      { numRuns: 4000, seed: 1 },
    );
    expect(chosen).toBeGreaterThan(1000);
  });

  it('forms a cluster once all participants run and can communicate, whatever faults came before (forms)', async () => {
    let worst = 0;
    await fc.assert(
      fc.property(
        deployment,
        fc.integer(),
        fc.nat(300),
        ({ founders: initialMembers, nodes }, seed, steps) => {
          const network = new BootstrapNetwork(nodes, initialMembers, seed);
          runRandomSchedule(network, new SeededRandom(seed), steps, 0);
          for (const node of network.nodes) {
            node.reserved = false;
            network.start(node.id);
          }
          const healed = network.now;
          const formed = network.advance(
            120 * SECOND,
            5,
            () => network.checker.initialized.size === initialMembers,
          );
          worst = Math.max(worst, network.now - healed);
          expect(formed).toBe(true);
        },
      ),
      { numRuns: 300, seed: 1 },
    );
    expect(worst).toBeLessThan(30 * SECOND);
  });
});
