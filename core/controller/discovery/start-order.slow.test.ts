import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isUndecided } from '../bootstrap/index.ts';
import { SeededRandom } from '../bootstrap/testing/seeded-random.ts';
import type { Hint } from './index.ts';
import { addressOf, Deployment, settings } from './testing/deployment.ts';

const SECOND = 1_000_000;
const SERVICE = 50;

/** Returns an accurate hint for a node. */
function hint(node: number): Hint {
  return { node, address: addressOf(node), deployment: 'test' };
}

/**
 * Returns a misleading lookup result, with missing, foreign or departed nodes, wrong addresses, or the
 * requester itself.
 */
function misleading(random: SeededRandom, nodes: number, requester: number): readonly Hint[] {
  const hints: Hint[] = [];
  for (let node = 0; node < nodes; node += 1) {
    const dice = random.below(8);
    if (dice === 0) continue;
    else if (dice === 1) hints.push({ node, address: 'nonsense', deployment: 'test' });
    else if (dice === 2) hints.push({ node, address: addressOf(node), deployment: 'prod' });
    else if (dice === 3)
      hints.push({ node: 60 + random.below(5), address: addressOf(9), deployment: 'test' });
    else if (dice === 4) hints.push({ node: requester, address: addressOf(requester), deployment: 'test' });
    else hints.push(hint(node));
  }
  return hints;
}

describe('nodes that start in any order (S0.5, forms)', () => {
  it('bootstrap exactly one cluster despite wrong lookups, loss and crashes, and the remaining nodes request to join it', async () => {
    const shape = fc.record({
      founders: fc.integer({ min: 1, max: 4 }),
      spare: fc.nat(3),
      seed: fc.integer(),
      seeded: fc.boolean(),
      gaps: fc.array(fc.nat(90), { minLength: 7, maxLength: 7 }),
    });
    await fc.assert(
      fc.property(shape, ({ founders: initialMembers, spare, seed, seeded, gaps }) => {
        const nodes = Math.min(initialMembers + spare, 2 * initialMembers - 1);
        const random = new SeededRandom(seed);
        // Either all nodes have the same seed, which may start last, or they rely on the lookup services
        // alone.
        const hub = random.below(nodes);
        const all = Array.from({ length: nodes }, () =>
          settings({ seeds: seeded ? [hub] : [], services: [SERVICE], bootstrapExpect: initialMembers }),
        );
        const deployment = new Deployment(all, seed);
        deployment.loss = 5;
        let truthful = false;
        deployment.lookup = (_, requester) => [
          ...misleading(random, nodes, requester),
          ...(truthful ? deployment.members.map(({ id }) => hint(id)) : []),
        ];
        const order = deployment.members.map(({ id }) => ({ id, rank: random.below(1000) }));
        order.sort((a, b) => a.rank - b.rank);
        for (const [index, { id }] of order.entries()) {
          deployment.advance((gaps[index] ?? 0) * SECOND);
          deployment.start(id);
          if (index > 0 && random.below(3) === 0) {
            const other = order[random.below(index)]?.id ?? id;
            deployment.stop(other).advance(random.below(5) * SECOND);
            deployment.start(other);
          }
        }
        // From now on, every lookup result includes all real nodes, besides any false hints.
        truthful = true;
        const done = (): boolean => {
          const initialConfig = deployment.checker.chosenConfigurations()[0];
          if (initialConfig === undefined) return false;
          return deployment.members.every(
            ({ cluster, joined, running }) =>
              running !== null &&
              !isUndecided(running.bootstrap) &&
              (cluster === initialConfig.cluster ||
                joined.some((contact) => contact.cluster === initialConfig.cluster)),
          );
        };
        expect(deployment.advance(120 * SECOND, done)).toBe(true);
        const clusters = new Set(
          deployment.members.map(({ cluster }) => cluster).filter((each) => each !== 0),
        );
        expect(clusters.size).toBe(1);
      }),
      { numRuns: 200, seed: 1 },
    );
  });

  it('bootstrap no cluster while fewer than bootstrapExpect have started, whatever the lookup services return', () => {
    const all = [0, 1, 2].map(() => settings({ seeds: [0, 1, 2], services: [SERVICE], bootstrapExpect: 3 }));
    const deployment = new Deployment(all);
    deployment.lookup = () => [
      { node: 0, address: addressOf(0), deployment: 'test' },
      { node: 1, address: addressOf(1), deployment: 'test' },
      { node: 61, address: addressOf(2), deployment: 'test' },
    ];
    deployment
      .start(0)
      .start(1)
      .advance(3600 * SECOND);
    expect(deployment.checker.chosenConfigurations()).toEqual([]);
    deployment.start(2).advance(30 * SECOND);
    expect(deployment.members.map(({ cluster }) => cluster !== 0)).toEqual([true, true, true]);
  });

  it('complete a bootstrap whose outcome was known only to a node that has since crashed', () => {
    const all = [0, 1, 2].map(() => settings({ seeds: [0, 1, 2], bootstrapExpect: 2 }));
    let waited = 0;
    for (let seed = 1; seed <= 50; seed += 1) {
      const deployment = new Deployment(all, seed);
      deployment.loses = (_, message) => message.kind === 'founding-chosen';
      for (const { id } of deployment.members) deployment.start(id);
      const isFounded = ({ cluster }: { readonly cluster: number }): boolean => cluster !== 0;
      expect(deployment.advance(60 * SECOND, () => deployment.members.some(isFounded))).toBe(true);
      const knew = deployment.members.findIndex(isFounded);
      // This is long enough for the other nodes to see that a cluster exists, and to wait for it.
      deployment.advance(10 * SECOND);
      const others = deployment.members.filter(({ id }) => id !== knew);
      if (others.every(({ joined, cluster }) => joined.length > 0 && cluster === 0)) waited += 1;
      deployment.stop(knew).loses = () => false;
      const initialConfig = deployment.checker.chosenConfigurations()[0];
      const initialMember = others.find(({ id }) => initialConfig?.founders.some(({ node }) => node === id));
      expect(deployment.advance(300 * SECOND, () => initialMember?.cluster === initialConfig?.cluster)).toBe(
        true,
      );
    }
    expect(waited).toBeGreaterThan(10);
  });
});
