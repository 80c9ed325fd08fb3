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
