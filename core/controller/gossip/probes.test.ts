import { expect, it } from 'vitest';
import { GOSSIP_DEFAULTS } from './index.ts';
import { GossipNetwork } from './testing/gossip-network.ts';

const SECOND = 1_000_000;
const { probeInterval, suspicionIntervals } = GOSSIP_DEFAULTS;
const ACK = { kind: 'gossip-ack', deployment: 'test', relay: null, rumours: [] } as const;

/** Returns three nodes that know each other, of which node 0 is the seed. */
const acquainted = (): GossipNetwork => new GossipNetwork(3, [0]).startAll().advance(30 * SECOND);

it('the ack of an indirect probe is passed back under the number of the original probe', () => {
  const network = acquainted();

  network.receive(1, 2, { ...ACK, sequence: 9, relay: { node: 0, sequence: 7 } });

  expect(network.sent.at(-1)).toMatchObject({
    from: 1,
    to: 0,
    message: { kind: 'gossip-ack', sequence: 7, relay: null },
  });
});

it('only the ack of the current probe counts', () => {
  const network = acquainted()
    .crash(1)
    .crash(2)
    .advance(2 * probeInterval);
  const probe = () => network.node(0).state?.probe ?? expect.unreachable();
  const { target, sequence } = probe();

  network.receive(0, target, { ...ACK, sequence: sequence - 1 });
  expect(probe().acked).toBe(false);

  network.receive(0, target, { ...ACK, sequence });
  expect(probe().acked).toBe(true);
});

it('a suspect has the whole suspicion timeout to refute', () => {
  const { notes } = acquainted()
    .crash(1)
    .crash(2)
    .advance(60 * SECOND);

  const timeOf = (state: string) => notes.find(({ node, standing }) => node === 2 && standing === state).at;

  expect(timeOf('dead') - timeOf('suspect')).toBeGreaterThanOrEqual(suspicionIntervals * probeInterval);
});

it('a node that counts as dead is still probed', () => {
  const network = acquainted()
    .crash(2)
    .advance(30 * SECOND);
  expect(network.standing(0, 2)).toBe('dead');
  network.sent = [];

  network.advance(10 * probeInterval);

  expect(network.sent.filter(({ from, to }) => from === 0 && to === 2)).not.toEqual([]);
});

const NEWCOMER = {
  node: 7,
  address: 'tls:a:1',
  incarnation: 1,
  cluster: 0,
  standing: 'alive',
  refutation: 0,
};

it.each([
  [{}, 3],
  [{ node: -1 }, 2],
  [{ node: 65_536 }, 2],
  [{ incarnation: 0.5 }, 2],
  [{ cluster: -1 }, 2],
  [{ refutation: Number.MAX_SAFE_INTEGER }, 2],
])('a node is added only for a valid update: %j', (changes, count) => {
  const network = acquainted();

  network.receive(0, 1, { ...ACK, sequence: 0, rumours: [{ ...NEWCOMER, ...changes }] });

  expect(network.node(0).state?.entries).toHaveLength(count);
});

it.each([
  [8, 9],
  [Number.MAX_SAFE_INTEGER, 0],
])('a node answers a wrong update with the number %d only if it can count on', (refutation, own) => {
  const network = acquainted();

  network.receive(0, 1, { ...ACK, sequence: 0, rumours: [{ ...NEWCOMER, node: 0, refutation }] });

  expect(network.node(0).state?.own.refutation).toBe(own);
});
