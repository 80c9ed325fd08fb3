import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SeededRandom } from '../bootstrap/testing/seeded-random.ts';
import { GOSSIP_DEFAULTS } from './index.ts';
import { GossipNetwork } from './testing/gossip-network.ts';

const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;

/** Returns a network of nodes that have node 0 as their seed, after 30 seconds of gossip. */
function acquainted(count: number, seed = 1): GossipNetwork {
  return new GossipNetwork(count, [0], seed).startAll().advance(30 * SECOND);
}

describe('gossip (S0.2)', () => {
  it('spreads all addresses from a single seed to all nodes, and suspects no node with the documented message delays', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 12 }), fc.integer(), (count, seed) => {
        const network = acquainted(count, seed).advance(2 * MINUTE);
        expect(network.wrongEntries()).toEqual([]);
        expect(network.notes.filter(({ standing }) => standing !== 'alive')).toEqual([]);
      }),
      { numRuns: 30, seed: 1 },
    );
  });

  it('makes all nodes agree on their states soon after the faults have ended', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 7 }), fc.integer(), fc.nat(12), (count, seed, faults) => {
        const network = acquainted(count, seed);
        const random = new SeededRandom(seed);
        for (let i = 0; i < faults; i += 1) {
          const id = random.below(count);
          const side = (node: number): boolean => node < 1 + random.below(count);
          const sides = network.nodes.map((node) => side(node.id));
          const dice = random.below(6);
          if (dice === 0) network.crash(id);
          else if (dice === 1) network.start(id);
          else if (dice === 2) network.wipe(id).start(id);
          else if (dice === 3) network.bind(id, 77);
          else if (dice === 4) network.isLinkUp = (from, to) => sides[from] === sides[to];
          else network.loss = random.below(60);
          network.advance(random.between(1, 20) * SECOND);
        }
        network.loss = 0;
        network.isLinkUp = () => true;
        for (const { id } of network.nodes) if (id === 0 || random.below(3) > 0) network.start(id);
        network.advance(2 * MINUTE);
        expect(network.wrongEntries()).toEqual([]);
      }),
      { numRuns: 100, seed: 1 },
    );
  });

  it('detects a crashed node within a bounded time (SWIM: completeness)', () => {
    const network = acquainted(5)
      .crash(3)
      .advance(15 * SECOND);
    expect([0, 1, 2, 4].map((id) => network.standing(id, 3))).toEqual(['dead', 'dead', 'dead', 'dead']);
  });

  it('declares no node dead before the suspicion timeout, even if the suspicion is not refuted', () => {
    const network = acquainted(5).crash(3);
    network.advance(MINUTE);
    const first = (standing: string): number =>
      Math.min(...network.notes.filter((note) => note.standing === standing).map(({ at }) => at));
    const { suspicionIntervals, probeInterval } = GOSSIP_DEFAULTS;
    expect(first('dead') - first('suspect')).toBeGreaterThanOrEqual(suspicionIntervals * probeInterval);
    expect(first('dead')).toBeLessThan(Infinity);
  });

  it('probes an unresponsive node indirectly through other nodes before suspecting it', () => {
    const network = acquainted(4);
    network.isLinkUp = (from, to) => !(from === 1 && to === 2) && !(from === 2 && to === 1);
    network.advance(2 * MINUTE);
    expect(network.notes.filter(({ standing }) => standing !== 'alive')).toEqual([]);
    expect(network.sent.some(({ message }) => message.kind === 'gossip-ping-request')).toBe(true);
  });

  it('lets a node refute a wrong update about itself', () => {
    const network = acquainted(3);
    const update = { ...network.node(2).self, standing: 'dead', refutation: 5 } as const;
    const ping = {
      kind: 'gossip-ping',
      deployment: 'test',
      sequence: 1,
      relay: null,
      rumours: [update],
    } as const;
    network.receive(0, 1, ping);
    expect(network.standing(0, 2)).toBe('dead');
    network.advance(15 * SECOND);
    expect(network.wrongEntries()).toEqual([]);
    expect(network.node(2).state?.own.refutation).toBe(6);
  });

  it.each([
    ['older', { refutation: 2, standing: 'dead' }, false],
    ['as new and better', { refutation: 3, standing: 'alive', incarnation: 1 }, false],
    ['as new and worse', { refutation: 3, standing: 'suspect' }, true],
    ['newer', { refutation: 4, standing: 'dead' }, true],
  ] as const)(
    'prefers the newer of two updates about a node, and then the worse state (case: %s)',
    (_, part, isBelieved) => {
      const network = acquainted(3);
      const update = { ...network.node(2).self, standing: 'alive', refutation: 3 } as const;
      const ping = { kind: 'gossip-ping', deployment: 'test', sequence: 1, relay: null } as const;
      network.receive(0, 1, { ...ping, rumours: [update] });
      const before = network.node(0).state?.entries[1]?.update;
      expect(before).toEqual(update);
      network.receive(0, 1, { ...ping, rumours: [{ ...update, ...part }] });
      expect(network.node(0).state?.entries[1]?.update).toEqual(isBelieved ? { ...update, ...part } : update);
    },
  );

  it('sends each node the update held about it, so that the node can refute it', () => {
    const network = acquainted(3).advance(MINUTE);
    network.sent = [];
    network.advance(10 * SECOND);
    for (const { to, message } of network.sent) expect(message.rumours[1]?.node).toBe(to);
    expect(network.sent.length).toBeGreaterThan(20);
  });

  it('publishes at once that a node has joined a cluster', () => {
    const network = acquainted(3).bind(1, 77);
    network.sent = [];
    network.advance(1.5 * SECOND);
    const said = network.sent.filter(({ from }) => from === 1).map(({ message }) => message.rumours[0]);
    expect(said.length).toBeGreaterThan(0);
    for (const update of said) expect(update).toMatchObject({ node: 1, cluster: 77 });
  });

  it('spreads old updates to a node that starts much later, indirectly if necessary', () => {
    const network = new GossipNetwork(4, [0])
      .start(0)
      .start(2)
      .start(3)
      .advance(5 * MINUTE);
    // The new node reaches only the seed.
    network.isLinkUp = (from, to) => from + to === 1 || (from !== 1 && to !== 1);
    network.start(1).advance(30 * SECOND);
    expect(network.view(1).map(({ node }) => node)).toEqual([0, 2, 3]);
  });

  it('probes all other nodes equally often, in round-robin order', () => {
    const network = acquainted(5);
    network.sent = [];
    network.advance(40 * SECOND);
    const probes = network.sent.filter(({ from, message }) => from === 2 && message.kind === 'gossip-ping');
    const counts = [0, 1, 3, 4].map((id) => probes.filter(({ to }) => to === id).length);
    expect(counts).toEqual([10, 10, 10, 10]);
  });

  it('limits the number of updates per message, however many nodes there are', () => {
    const network = acquainted(20);
    network.crash(7).crash(11).advance(MINUTE);
    const longest = Math.max(...network.sent.map(({ message }) => message.rumours.length));
    expect(longest).toBeGreaterThan(6);
    expect(longest).toBeLessThanOrEqual(10);
  });

  it('stops retransmitting updates when nothing changes', () => {
    const network = acquainted(12).advance(2 * MINUTE);
    network.sent = [];
    network.advance(20 * SECOND);
    expect(Math.max(...network.sent.map(({ message }) => message.rumours.length))).toBe(4);
  });

  it('rediscovers the members in the log after all nodes have forgotten each other', () => {
    const network = new GossipNetwork(3, []);
    network.startAll().advance(MINUTE);
    expect(network.view(0)).toEqual([]);
    network.logged = [{ id: 0 }, { id: 1 }, { id: 2 }];
    network.advance(20 * SECOND);
    expect(network.view(0).map(({ node, standing }) => [node, standing])).toEqual([
      [1, 'alive'],
      [2, 'alive'],
    ]);
  });

  it('forgets dead nodes after a while, but never a seed', () => {
    const network = acquainted(4)
      .crash(0)
      .crash(2)
      .advance(12 * MINUTE);
    expect(network.view(1).map(({ node }) => node)).toEqual([0, 3]);
    network.start(0).advance(MINUTE);
    expect(network.view(1).map(({ node, standing }) => [node, standing])).toEqual([
      [0, 'alive'],
      [3, 'alive'],
    ]);
  });

  it('knows a node under its new incarnation after its disk was lost', () => {
    const network = acquainted(3)
      .wipe(1)
      .start(1)
      .advance(15 * SECOND);
    expect(network.wrongEntries()).toEqual([]);
  });

  it('ignores updates from another deployment or with a malformed address', () => {
    const network = acquainted(2);
    const update = { ...network.node(1).self, node: 5, standing: 'alive', refutation: 0 } as const;
    const ping = { kind: 'gossip-ping', deployment: 'test', sequence: 1, relay: null } as const;
    network.receive(0, 1, { ...ping, deployment: 'other', rumours: [update] });
    network.receive(0, 1, { ...ping, rumours: [{ ...update, address: 'ctrl5' }] });
    expect(network.view(0).map(({ node }) => node)).toEqual([1]);
    network.receive(0, 1, { ...ping, rumours: [update] });
    expect(network.view(0).map(({ node }) => node)).toEqual([1, 5]);
  });

  it('keeps a bounded table, whatever updates it receives', () => {
    const network = acquainted(2);
    for (let node = 2; node < 1000; node += 1) {
      const address = `tls:ctrl${String(node)}.example:1280`;
      const update = { node, address, incarnation: 1, cluster: 0, standing: 'alive', refutation: 0 } as const;
      const ping = { kind: 'gossip-ping', deployment: 'test', sequence: 1, relay: null } as const;
      network.receive(0, 1, { ...ping, rumours: [update] });
    }
    expect(network.view(0).length).toBe(256);
  });

  it('learns of the nodes that discovery has found', () => {
    const network = new GossipNetwork(3, [])
      .startAll()
      .introduce(0, 1)
      .introduce(1, 2)
      .advance(30 * SECOND);
    expect(network.wrongEntries()).toEqual([]);
  });
});
