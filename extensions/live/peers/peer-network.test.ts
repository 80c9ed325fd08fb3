import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it } from 'vitest';
import { nodeNumber } from '../identity/node-number.ts';
import { authorityOf, DAY_MS, listening, soon } from './testing/test-peers.ts';
import type { Special } from './testing/test-peers.ts';

it('connects all nodes that are reachable through one seed, and carries their messages in both directions', async () => {
  const [first, second, third] = [
    await listening('ctrl1'),
    await listening('ctrl2'),
    await listening('ctrl3'),
  ];
  second.network.reach(first.address);
  third.network.reach(first.address);
  await soon(() => {
    expect(first.connected.toSorted()).toEqual(['ctrl2', 'ctrl3']);
    expect(second.connected.toSorted()).toEqual(['ctrl1', 'ctrl3']);
    expect(third.connected.toSorted()).toEqual(['ctrl1', 'ctrl2']);
  });
  // This message is larger than one chunk of the connection.
  const long = { words: 'word '.repeat(100_000), byNode: [undefined, 1] };
  second.network.send(nodeNumber('ctrl3'), long);
  first.network.send(nodeNumber('ctrl3'), 'short');
  await soon(() => {
    expect(third.messages).toHaveLength(2);
  });
  expect(third.messages).toContainEqual([nodeNumber('ctrl2'), long]);
  expect(third.messages).toContainEqual([nodeNumber('ctrl1'), 'short']);
});

it('reconnects after a peer was down', async () => {
  const [first, second] = [await listening('ctrl1'), await listening('ctrl2')];
  second.network.reach(first.address);
  await soon(() => {
    expect(second.connected).toEqual(['ctrl1']);
  });
  await first.network.close();
  await soon(() => {
    expect(second.network.peers()).toEqual([]);
  });
  await first.network.listen({ host: 'localhost', port: Number(first.address.split(':')[2]) });
  await soon(() => {
    expect(second.connected).toEqual(['ctrl1', 'ctrl1']);
  });
});

it.each<[string, Special, RegExp]>([
  ['of another authority', { authority: authorityOf('theirs') }, /its certificate is not valid here/],
  ['whose certificate has expired', { to: new Date(Date.now() - DAY_MS / 2) }, /CERT_HAS_EXPIRED/],
  ['in another trust domain', { trustDomain: 'theirs' }, /is in another trust domain than/],
  ['with the same id', { id: 'ctrl1' }, /it is ctrl1 as well/],
  ['with the same number', { id: 'c8q' }, /has the same number as/],
])(
  'the peer network refuses a controller %s, whichever end opens the connection',
  async (_, { id = 'ctrl2', ...settings }, reason) => {
    for (const dialler of ['own', 'other']) {
      const own = await listening('ctrl1');
      const other = await listening(id, settings);
      if (dialler === 'own') own.network.reach(other.address);
      else other.network.reach(own.address);
      await soon(() => {
        expect([...own.lines, ...other.lines].join('\n')).toMatch(reason);
      });
      expect(own.connected).toEqual([]);
      expect(own.messages).toEqual([]);
    }
  },
);

it("closes at once, even while a connection's TLS handshake is incomplete", async () => {
  const { network, address } = await listening('ctrl1');
  const port = Number(address.split(':').at(-1));
  const socket = connect({ host: 'localhost', port });
  await once(socket, 'connect');
  // The server accepts the connection asynchronously.
  await new Promise((done) => setTimeout(done, 50));
  const ended = once(socket, 'close');
  await Promise.all([network.close(), ended]);
  expect(socket.destroyed).toBe(true);
});
