import { once } from 'node:events';
import { connect } from 'node:net';
import { afterEach, expect, it, vi } from 'vitest';
import { issueCertificate } from '../certificates/issue-certificate.ts';
import type { Authority } from '../certificates/issue-certificate.ts';
import type { LoadedIdentity } from '../identity/identity-files.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { availablePorts } from '../cluster/available-ports.ts';
import { PeerNetwork } from './peer-network.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
const dates = { from: new Date(Date.now() - DAY_MS), to: new Date(Date.now() + DAY_MS) };
const authorityOf = (name: string): Authority => ({ name, ...issueCertificate({ name, ...dates }) });
const ours = authorityOf('ours');

/** The ways in which a test controller differs from the default. */
interface Special {
  readonly id?: string;
  readonly trustDomain?: string;
  readonly authority?: Authority;
  readonly to?: Date;
  /** Returns the incarnation that it reports, or null outside a cluster. Only incarnation 1 of each controller is a member. */
  readonly incarnation?: () => number | null;
}

/** The connections, messages and log lines that a test controller has observed. */
interface Seen {
  readonly network: PeerNetwork;
  readonly address: string;
  readonly connected: string[];
  readonly messages: unknown[];
  readonly lines: string[];
  /** The incarnations that its peers have reported. */
  readonly incarnations: (number | null)[];
}

const running: PeerNetwork[] = [];
afterEach(async () => {
  await Promise.all(running.splice(0).map((network) => network.close()));
});

/** Starts a controller's peer network on loopback. */
async function listening(
  id: string,
  { trustDomain = 'ours', authority = ours, to = dates.to, incarnation = () => 1 }: Special = {},
): Promise<Seen> {
  const uri = `spiffe://${trustDomain}/controller/${id}`;
  const issued = issueCertificate({ name: id, subjects: [uri], from: dates.from, to }, authority);
  const identity: LoadedIdentity = {
    role: 'controller',
    uri,
    trustDomain,
    id,
    client: issued,
    server: issued,
    ca: ours.cert,
  };
  const [port = 0] = await availablePorts([0]);
  const address = `tls:localhost:${port}`;
  const connected: string[] = [];
  const messages: unknown[] = [];
  const lines: string[] = [];
  const incarnations: (number | null)[] = [];
  const network = new PeerNetwork(identity, address, {
    origin: () => ({ generation: null, isBlank: false }),
    clusterIdentity: () => {
      const own = incarnation();
      return own === null ? null : { id: 1, incarnation: own, isInitialMember: false, knowsReceiverAs: [] };
    },
    isMember: (_peer, each) => each === 1,
    refused: () => undefined,
    greeted: (_peer, cluster) => incarnations.push(cluster?.incarnation ?? null),
    onLaterGeneration: () => undefined,
    connected: (peer) => connected.push(peer.id),
    message: (from, message) => messages.push([from, message]),
    log: (line) => lines.push(line),
  });
  running.push(network);
  await network.listen({ host: 'localhost', port });
  return { network, address, connected, messages, lines, incarnations };
}

const soon = (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 20_000, interval: 10 });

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

it('a second process with the same certificate is ignored and reported, until the first one ends', async () => {
  const [own, first, second] = [await listening('ctrl1'), await listening('ctrl2'), await listening('ctrl2')];
  first.network.reach(own.address);
  await soon(() => expect(own.connected).toEqual(['ctrl2']));
  second.network.reach(own.address);
  await soon(() => expect(second.lines.join()).toContain('ctrl1 ignores this process'));
  expect(own.lines.join()).toContain(`the one at ${first.address} stays connected`);
  second.network.send(nodeNumber('ctrl1'), 'ignored');
  own.network.send(nodeNumber('ctrl2'), 'to the first');
  await soon(() => expect(first.messages).toHaveLength(1));
  expect(own.messages).toEqual([]);
  expect(second.messages).toEqual([]);

  await first.network.close();
  await soon(() => expect(own.network.peers()).toMatchObject([{ address: second.address }]));
});

it('a member takes its place from a process that has its certificate, but is not the member', async () => {
  const [own, member] = [await listening('ctrl1'), await listening('ctrl2')];
  const other = await listening('ctrl2', { incarnation: () => 2 });
  other.network.reach(own.address);
  await soon(() => expect(own.connected).toEqual(['ctrl2']));
  member.network.reach(own.address);
  await soon(() => expect(own.network.peers()).toMatchObject([{ address: member.address }]));
});

it('a member that has joined since it connected keeps its place against a copy of its folder', async () => {
  let incarnation: number | null = null;
  const [own, copy] = [await listening('ctrl1'), await listening('ctrl2')];
  const member = await listening('ctrl2', { incarnation: () => incarnation });
  member.network.reach(own.address);
  await soon(() => expect(own.incarnations).toEqual([null]));
  incarnation = 1;
  await soon(() => expect(own.incarnations).toContain(1));
  copy.network.reach(own.address);
  await soon(() => expect(copy.connected).toEqual(['ctrl1']));
  copy.network.send(nodeNumber('ctrl1'), 'of the copy');
  own.network.send(nodeNumber('ctrl2'), 'to the member');
  await soon(() => expect(member.messages).toHaveLength(1));
  expect(own.network.peers()).toMatchObject([{ address: member.address }]);
  expect(own.messages).toEqual([]);
});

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
