import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Refusal } from '../databases/database-server.ts';
import type { DatabaseAdapter } from '../databases/database-server.ts';
import { Channel } from '../../agent/messages/channel.ts';
import { FrameReader, encodeFrame } from '../../agent/messages/frames.ts';
import { eventually } from '../testing/eventually.ts';
import { Hub } from './hub.ts';
import type { Workspace } from './workspace.ts';

const TARGET = { kind: 'postgres', address: { host: 'db.invalid', port: 7 } };

/** The hub's database servers are stubs, so it opens no connection. */
async function open(accept: DatabaseAdapter['accept'] = () => Promise.resolve(null), isDisposable = false) {
  const blocked = vi.fn();
  const owner = {
    databases: { isDisposable, at: vi.fn(() => Promise.resolve({ accept })) },
    failed: vi.fn(),
    handlerFor: vi.fn(() => ({ begin: (_agent: object, line: object) => line, blocked })),
  };
  const hub = new Hub(owner);
  const { hubPort } = await hub.start();
  onTestFinished(() => hub.close());
  function greet(greeting: object, ...frames: Buffer[]) {
    const socket = connect({ host: '127.0.0.1', port: hubPort, noDelay: true }).on('error', () => undefined);
    socket.resume().write(
      Buffer.concat([
        encodeFrame({
          token: hub.token,
          agent: 'a',
          worker: null,
          purpose: 'database',
          target: TARGET,
          ...greeting,
        }),
        ...frames,
      ]),
    );
    return socket;
  }
  return { blocked, hub, owner, greet, targets: () => owner.databases.at.mock.calls.flat() };
}

it('closes a connection without the token', async () => {
  const { greet, targets } = await open();
  await once(greet({ token: 'other' }), 'close');
  expect(targets()).toEqual([]);
});

it('knows which agents serve HTTP, and has one handler for a workspace', async () => {
  const { hub, greet, owner, blocked } = await open();
  const join = async (...servers: object[]) => {
    const [socket, reader] = [greet({ purpose: 'control' }), new FrameReader()];
    const channel = new Channel(socket, {});
    socket.on('data', (data) => reader.take(data).map(({ header }) => channel.receive(header)));
    for (const server of servers) await channel.call('listening', server);
    return { channel };
  };
  const agents = [
    await join({ port: 1, isHttp: true }, { port: 2, isHttp: false }),
    await join({ port: 3, isHttp: false }),
  ];
  for (const { channel } of agents) expect(await channel.call('begin', { path: '/' })).toEqual({ path: '/' });
  await agents[0].channel.call('blocked', 'mail');
  expect([...hub.agents].map(({ servesHttp }) => servesHttp)).toEqual([true, false]);
  expect(owner.handlerFor).toHaveBeenCalledTimes(1);
  expect(blocked.mock.calls).toEqual([['mail']]);
});

it('joins consecutive writes only if they have the same origin', async () => {
  const writes: unknown[] = [];
  const { greet } = await open(({ peer }) => {
    peer.flowTo((data, { request }) => writes.push([String(data), request]));
    peer.write('ready');
    return new Promise(() => undefined);
  });
  const socket = greet({});
  await once(socket, 'data');
  socket.write(
    Buffer.concat([1, 2, 2, 1].map((request, at) => encodeFrame({ request }, Buffer.from('abcd'[at])))),
  );
  await eventually(() => writes.length > 0);
  expect(writes).toEqual([
    ['a', 1],
    ['bc', 2],
    ['d', 1],
  ]);
});

it.each([
  ['postgres', 1],
  ['mariadb', 1],
  ['redis', 0],
])('counts a login to %s as %i', async (kind, expected) => {
  let logins;
  const { greet, owner } = await open((client) => {
    logins = (client.owner as Workspace).logins;
    return Promise.resolve(null);
  });
  await once(greet({ target: { ...TARGET, kind } }), 'close');
  expect(logins).toEqual(expected);
  expect(owner.failed).not.toHaveBeenCalled();
});

it.each([
  [new Refusal('no copy'), 1, 'no copy'],
  [new TypeError('a bug'), 1, 'a bug'],
  [new AggregateError([]), 0, 'it was refused'],
])('keeps the error of a login, and may stop the run: %s', async (error, stops, reason) => {
  const { hub, greet, owner } = await open(() => Promise.reject(error));
  await once(greet({}), 'close');
  expect(owner.failed).toHaveBeenCalledTimes(stops);
  expect([...hub.connectionErrors]).toEqual([['db.invalid:7', reason]]);
});

const SHELL = { args: [], env: { TLS: 'rediss://db.invalid', PLAIN: 'postgres://db.invalid:7' } };

/** Opens a hub whose database servers greet with their own address, and redirects {@link SHELL} to it. */
async function openForShell() {
  const { hub, greet, owner } = await open();
  owner.databases.at.mockImplementation(({ address }: typeof TARGET) =>
    Promise.resolve({
      accept({ peer }: Parameters<DatabaseAdapter['accept']>[0]) {
        peer.write(`${address.host}:${address.port}`);
        return new Promise(() => undefined);
      },
    }),
  );
  const { env } = await hub.redirectShell(SHELL);
  const [tlsPort, port] = [env.TLS, env.PLAIN].map((url) => Number(new URL(url).port));
  return { greet, owner, port, tlsPort };
}

const greetingOn = async (socket: Socket) => String(await once(socket, 'data'));

it("leads a shell's URL to its server, also from a Node process that inherits it", async () => {
  const { greet, port } = await openForShell();
  const fromNode = (host: string) => greet({ target: { ...TARGET, address: { host, port } } });
  expect(await greetingOn(connect(port, '127.0.0.1'))).toBe('db.invalid:7');
  expect(await greetingOn(fromNode('localhost'))).toBe('db.invalid:7');
  expect(await greetingOn(fromNode('other.invalid'))).toBe(`other.invalid:${port}`);
});

it('stops the run if a shell connects to a URL that needs TLS', async () => {
  const { owner, tlsPort } = await openForShell();
  await once(connect(tlsPort, '127.0.0.1').end(), 'close');
  expect(String(owner.failed.mock.calls)).toContain('the URL in TLS');
  expect(owner.databases.at).not.toHaveBeenCalled();
});

it("leaves a shell's URLs alone if the databases are disposable", async () => {
  const { hub } = await open(undefined, true);
  expect(await hub.redirectShell(SHELL)).toBe(SHELL);
});
