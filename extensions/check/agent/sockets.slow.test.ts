import { describe, expect, it } from 'vitest';
import { freePort } from '../../../runner/campaign/queue/testing/ports.ts';
import { REAL_MACHINE } from '../../programs/view/view.ts';
import { readRefusedServers } from '../in-place/command/refused-servers.ts';
import { AgentProcess, COPY_ID, REQUEST_ID } from '../in-place/testing/agent-process.ts';
import type { Tools } from '../in-place/testing/agent-tools.ts';
import { eventually } from '../in-place/testing/eventually.ts';
import { recordingServer } from '../in-place/testing/recording-server.ts';
import { OwnServers } from './own-servers.ts';

const tests = new AgentProcess({
  files: {
    'node_modules/orm/index.js': 'exports.later = (send) => new Promise(setImmediate).then(send);',
    'store.js': `exports.save = async (send) => {
      await require('orm').later(send);
      await send();
    };`,
    'route.js': "exports.handle = (send) => require('./store.js').save(send);",
    'logger.js': 'exports.logged = (send) => ({ then: (resolve) => send().then(resolve) });',
    'logged-route.js': `exports.handle = async (send) => {
      await require('./logger.js').logged(send);
      await require('./logger.js').logged(send);
    };`,
  },
});
const PG = '/node_modules/pg/lib/connection.js';
const GET = 'GET / HTTP/1.1\r\n\r\n';
const BLOCKED: unknown = expect.stringMatching(/^Lockstep blocks a connection/);

const echoServer = () => recordingServer((socket) => socket.pipe(socket));
const open = ({ kept, connect, exchange }: Tools, port: number, text: string, file: string) =>
  exchange((kept.socket = connect(port, file)), text ?? undefined);
const reuse = ({ kept, exchange }: Tools, text: string) => exchange(kept.socket, text);
const isClosed = ({ kept }: Tools) => kept.socket.destroyed;

describe('a connection to a database', () => {
  it('leads to the hub, with the request of each write', async () => {
    const original = await echoServer();
    expect({
      outsideRequest: await tests.run(open, original.port, 'a', PG),
      inRequest: await tests.request(reuse, 'a'),
      inCopy: await tests.copy(reuse, 'a'),
    }).toEqual({ outsideRequest: 'a', inRequest: 'a', inCopy: 'a' });
    await tests.request(({ response, kept }: Tools) => {
      const end = response.end.bind(response);
      response.end = (body: string) =>
        kept.socket.once('data', () => kept.socket.end('a', () => end(body))).write('a');
    });
    await eventually(() => tests.frames.length === 6);
    const origin = (request: number, isOfMiddleware: boolean) => ({
      request,
      stack: [],
      isOfMiddleware,
      ...(request === COPY_ID && { isOfExperiment: true }),
    });
    expect(tests.frames).toEqual([
      expect.objectContaining({
        target: { kind: 'postgres', address: { host: '127.0.0.1', port: original.port } },
        isPooled: false,
        worker: null,
      }),
      {},
      origin(REQUEST_ID, false),
      origin(COPY_ID, false),
      origin(REQUEST_ID, true),
      origin(REQUEST_ID, true),
    ]);
    expect(original.count('a')).toBe(0);
  });

  it('is recognised with any arguments of connect', async () => {
    const [{ port }, path] = [await echoServer(), `${tests.folder}/socket`];
    const connectWith = ({ require, from, exchange }: Tools, file: string, args: unknown[]) =>
      new Promise((resolve) => {
        const socket = new (require('node:net').Socket)();
        from(file, socket.connect.bind(socket), ...args, () => resolve(exchange(socket, 'a')));
      });
    for (const args of [[port], [String(port), '127.0.0.1'], [{ port, host: '', path: '' }], [path]])
      await tests.run(connectWith, PG, args);
    expect(tests.frames.flatMap(({ target }) => target?.address ?? [])).toEqual([
      ...['localhost', '127.0.0.1', 'localhost'].map((host) => ({ host, port })),
      { path },
    ]);
    expect(await tests.run(connectWith, PG, [{}])).toMatch(/^thrown: .*must be specified/);
  });

  it.each([
    ['callbacks', './route.js', ['store.js:2', 'route.js:1'], ['store.js:3', 'route.js:1']],
    [
      'the then of a query',
      './logged-route.js',
      ['logger.js:1', 'logged-route.js:2'],
      ['logger.js:1', 'logged-route.js:3'],
    ],
  ])(
    "has the user's source lines while they are wanted, also across %s",
    async (_name, route, first, second) => {
      await tests.run(open, (await echoServer()).port, 'a', PG);
      const handle = ({ require, kept: { socket } }: Tools, file: string) =>
        new Promise(
          (done) =>
            void require<{ handle(send: () => unknown): Promise<void> }>(file)
              .handle(() => new Promise((resolve) => socket.once('data', resolve).write('a')))
              .then(() => done()),
        );
      for (const isOn of [true, false]) {
        await tests.agent.call('findSources', isOn);
        await tests.copy(handle, route);
      }
      const stacks = tests.frames
        .slice(2)
        .map(({ stack }) =>
          stack
            .map((line) => line.slice(tests.folder.length + 1))
            .filter((line) => !line.startsWith('server')),
        );
      expect(stacks).toEqual([first, second, [], []]);
    },
  );

  it.each([
    ['the tests use tedious', open, '/node_modules/tedious/index.js'],
    ['does not know connects to Redis', open, '/client.js'],
    [
      'uses TLS',
      ({ require, from, exchange }: Tools, port: number, text: string, file: string) =>
        exchange(from(file, require('node:tls').connect, port, '127.0.0.1'), text),
      PG,
    ],
  ])('is refused: %s', async (reason, code, file) => {
    const original = await echoServer();
    expect(await tests.run(code, original.port, '*1\r\n$4\r\nPING\r\n', file)).toContain(reason);
    expect(tests.refusal).toEqual(expect.stringContaining(reason));
    expect(original.count('PING')).toBe(0);
  });
});

describe('a foreign server', () => {
  it('gets nothing from a copy, and nothing at all during experiments', async () => {
    const server = await echoServer();
    const call = () => tests.run(open, server.port, GET);
    expect(await tests.paused('bystander', call)).toBe(GET);
    expect({
      reusedByCopy: await tests.copy(reuse, GET),
      openedByCopy: await tests.copy(open, server.port),
      duringPause: await tests.paused('neighbour', call),
      duringNestedPause: await tests.paused('neighbour', () =>
        tests.paused('bystander', () => Promise.resolve(null)).then(call),
      ),
    }).toEqual({
      reusedByCopy: BLOCKED,
      openedByCopy: BLOCKED,
      duringPause: BLOCKED,
      duringNestedPause: BLOCKED,
    });
    expect(await call()).toEqual(GET);
    expect(server.count(GET)).toBe(2);
    expect(tests.reports).toEqual([0, 1].map(() => `a connection to 127.0.0.1:${server.port}`));
  });

  it.each([
    [GET, '/client.js', false, false],
    [`220 ${GET}`, '/client.js', true, false],
    ['frame', '/node_modules/grpc-js/index.js', false, true],
    ['EHLO', '/node_modules/nodemailer/smtp-connection/index.js', false, true],
  ])(
    'that gets %j from %s rules out copies (%s), and is disconnected (%s)',
    async (text, file, rulesOut, isCut) => {
      const { port } = await echoServer();
      await tests.run(open, port, text, file);
      await tests.request(reuse, 'more');
      expect(tests.exchanges[0].foreignServer).toBe(rulesOut ? `127.0.0.1:${port}` : null);
      await tests.paused('neighbour', () => Promise.resolve(null));
      expect(await tests.run(isClosed)).toBe(isCut);
    },
  );

  it.each([
    ['220 mail', '220 sink'],
    ['hello', BLOCKED],
  ])('with the greeting %j is replaced by a sink only if it takes mail', async (greeting, expected) => {
    const { port } = await recordingServer((socket) => socket.write(greeting));
    const greet = () => tests.run(open, port);
    expect({
      beforePause: await greet(),
      duringPause: await tests.paused('neighbour', greet),
      isClosed: await tests.run(isClosed),
      afterPause: await greet(),
    }).toEqual({ beforePause: greeting, duringPause: expected, isClosed: true, afterPause: greeting });
  });
});

describe('a server of the tests', () => {
  it.each([true, false])(
    'is reached by copies, and gets their context if it serves HTTP: %s',
    async (isHttp) => {
      const { port } = await echoServer();
      new OwnServers(tests.settings.serverFolder).add({ port, isHttp });
      const marked = (context: string) =>
        isHttp ? `GET / HTTP/1.1\r\nx-lockstep-context: ${context}\r\n\r\n` : GET;
      expect({
        ofCopy: await tests.copy(open, port, GET),
        ofRequest: await tests.request(reuse, GET),
        outsideRequest: await tests.run(reuse, GET),
        body: await tests.copy(reuse, 'body'),
      }).toEqual({
        ofCopy: marked('2 copy'),
        ofRequest: marked('1 original'),
        outsideRequest: GET,
        body: 'body',
      });
    },
  );

  it('serves an inner request as a part of its caller', async () => {
    const body = JSON.stringify({
      code: String(open),
      args: [(await recordingServer((socket) => socket.write('reached'))).port],
    });
    const inner = `POST / HTTP/1.1\r\nhost: a\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
    expect(await tests.request(open, tests.port, inner)).toContain('reached');
    expect(await tests.copy(open, tests.port, inner)).toContain('Lockstep blocks');
    expect(tests.exchanges).toHaveLength(1);
  });

  it('keeps a copy busy until the connection closes', async () => {
    const { port } = await recordingServer(() => undefined);
    new OwnServers(tests.settings.serverFolder).add({ port, isHttp: false });
    const isIdle = () => tests.agent.isIdle({ requests: [COPY_ID], since: COPY_ID, withinMs: 0 });
    await tests.paused('service', async () => {
      await tests.copy(
        ({ kept, connect }: Tools, to: number) =>
          new Promise((resolve) => (kept.socket = connect(to)).write('a', resolve)),
        port,
      );
      expect(await isIdle()).toBe(false);
      await tests.run(({ kept }: Tools) => void kept.socket.destroy());
      await eventually(isIdle);
    });
  });
});

describe('a process on a disposable machine', () => {
  const confined = new AgentProcess({ allowed: [] });

  it('reaches no server that it has not started, and the run names that server', async () => {
    const server = await echoServer();
    expect(await confined.run(open, server.port, GET)).toContain('Lockstep blocks');
    expect(server.count(GET)).toBe(0);
    expect(await readRefusedServers(confined.settings, REAL_MACHINE)).toEqual([`127.0.0.1:${server.port}`]);
  });

  it('has its mail discarded', async () => {
    const server = await echoServer();
    const file = '/node_modules/nodemailer/smtp-connection/index.js';
    expect(await confined.run(open, server.port, 'EHLO', file)).toBe('220 sink');
    expect(server.count('EHLO')).toBe(0);
  });

  it.each([null, 'localhost'])('reaches its server on %s before that has announced itself', async (host) => {
    const echo = async ({ require }: Tools, port: number, name: string | null) => {
      const net = require('node:net');
      const server = net.createServer((client) => client.pipe(client)).listen(port, name ?? undefined);
      const socket = net.connect(port, 'localhost').end('hello');
      return String(
        await require('node:events')
          .once(socket, 'data')
          .finally(() => server.close()),
      );
    };
    expect(await confined.run(echo, await freePort(), host)).toBe('hello');
  });
});
