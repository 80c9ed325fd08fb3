// The counters, addresses and errors of sockets and servers, for each way to connect, to write and to close.
import dgram from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { text } from 'node:stream/consumers';
import { eventsOf, fieldsOf, host, listen, next, printEach, socketPair } from './loopback.lib.mjs';
import { outcomeOf, printResults } from './outcomes.lib.mjs';

const stateOf = (socket) =>
  fieldsOf(socket, 'readyState pending _connecting bytesRead bytesWritten bufferSize _host _hadError');
const errorOf = (error) => fieldsOf(error, 'name code errno syscall');
const write = (socket, ...data) =>
  new Promise((resolve) =>
    socket.write(...data, (error) => resolve(error && [errorOf(error), error.message])),
  );
const echo = net.createServer((socket) => socket.on('error', () => {}).pipe(socket));
const address = await listen(echo);
const { port } = address;
const connect = (options) => net.connect({ ...address, ...options }).on('error', () => {});

await printEach(
  'options',
  [
    { port: undefined },
    { port: ' ' },
    { port: 65_536 },
    { port: `${port}` },
    { port: null },
    { path: '' },
    { path: null },
    { signal: null },
    { autoSelectFamily: null, autoSelectFamilyAttemptTimeout: null, localPort: null },
    { autoSelectFamilyAttemptTimeout: 0 },
    { autoSelectFamilyAttemptTimeout: 2 ** 31 - 1 },
    { autoSelectFamilyAttemptTimeout: 2 ** 31 },
    { timeout: 0 },
    { timeout: 9000 },
    { host: '', family: 4, lookup: null, hints: dns.V4MAPPED },
    { localAddress: '127.0.0.2' },
    { localPort: port },
    { localAddress: host, localPort: port },
    { onread: {} },
  ],
  (options) => {
    const socket = connect(options);
    const lookups = eventsOf(socket, 'lookup');
    return once(socket, 'connect').then(
      () => [fieldsOf(socket, 'localAddress _host timeout autoSelectFamilyAttemptedAddresses'), lookups],
      ({ code, errno }) => [code, errno],
    );
  },
);

const ONE = { autoSelectFamily: false };
await printEach(
  'lookup',
  [
    [{ family: 4 }, host, 4],
    [{ family: 6 }, host, 4],
    [{ localAddress: host }, host, 4],
    [{ ...ONE, hints: dns.ALL }, host, 4],
    [ONE, host, 5],
    [ONE, 'name', 4],
    [ONE, undefined, 4],
    [
      {},
      [
        { address: 'name', family: 4 },
        { address: host, family: 4 },
      ],
    ],
    [{}, [{ address: host }]],
  ],
  async ([options, ...result]) => {
    let query;
    const lookup = (_name, given, done) => ((query = given), setImmediate(done, null, ...result));
    const socket = connect({ host: 'shop', lookup, ...options });
    return [eventsOf(socket, 'lookup'), await once(socket, 'connect').catch(errorOf), query];
  },
);

await printResults({
  prototype: () => typeof net.Socket.prototype.bytesWritten,
  async counters() {
    const socket = connect();
    for (const data of [['é'], ['6162', 'hex'], [Buffer.from('é')], ['é'], ['c']]) socket.write(...data);
    return [stateOf(socket), await text(socket.end()), stateOf(socket)];
  },
  async reconnect() {
    const socket = connect().resume().end('first');
    await once(socket, 'close');
    await new Promise((resolve) => socket.connect(address, resolve));
    return [stateOf(socket), await write(socket, 'second'), String(await next(socket, 'data'))];
  },
  unconnectedWrite: () =>
    write(
      new net.Socket().on('error', () => {}),
      'a',
    ),
  abandonedWrite(socket = connect()) {
    return Promise.all([write(socket, Buffer.of(1)), socket.bytesWritten, next(socket.destroy(), 'close')]);
  },
  async resetWhileConnecting() {
    const socket = connect().resetAndDestroy();
    return [eventsOf(socket, 'connect error'), await next(socket, 'close')];
  },
});

for (const allowHalfOpen of [false, true])
  await printEach(
    `half-open ${allowHalfOpen}`,
    [
      async (client, peer) => {
        await once((client.end(), peer), 'end');
        return [client.readyState, peer.readyState, await write(peer, 'late')];
      },
      async (client, peer) => {
        client.end();
        await once(peer.end(), 'close');
        return [await write(peer, 'late'), peer.write('late'), peer.setTimeout(5).timeout, peer.address()];
      },
      async (client, peer) => [
        void client.resetAndDestroy(),
        fieldsOf(await next(peer, 'error'), 'message errno address'),
        await next(peer, 'close'),
      ],
      (client, peer) =>
        Promise.all([
          client.write('a'),
          client.destroySoon(),
          client.destroyed,
          text(peer),
          next(client, 'close'),
        ]),
      async (client) => [await once(client.end(), 'finish'), client.destroySoon(), client.destroyed],
    ],
    async (act) => act(...(await socketPair({}, { allowHalfOpen }))),
  );

await printEach(
  'handle',
  [{}, { noDelay: true, keepAlive: true, keepAliveInitialDelay: 2500 }],
  async (options) => {
    const socket = connect(options);
    const { _handle: handle } = socket;
    const calls = [];
    for (const name of ['setNoDelay', 'setKeepAlive'])
      handle[name] = (...given) => calls.push([name, ...given.slice(0, 2)]);
    await once(socket, 'connect');
    socket
      .setNoDelay()
      .setNoDelay(1)
      .setNoDelay(false)
      .setKeepAlive(true, 2000)
      .setKeepAlive(true, 3999)
      .setKeepAlive(false)
      .setKeepAlive(false, 1000);
    await once((socket.write('abc'), socket), 'data');
    const [own, peer] = [{}, {}];
    return [
      calls,
      fieldsOf(handle, 'reading bytesRead bytesWritten writeQueueSize'),
      [
        handle.getsockname(own),
        handle.getpeername(peer),
        own.port === socket._getsockname().port,
        peer.port === socket._getpeername().port,
      ],
      [handle, echo._handle].map((each) => [
        each.hasRef(),
        each.unref(),
        each.hasRef(),
        each.ref(),
        each.hasRef(),
      ]),
      await new Promise((resolve) => handle.close(resolve)),
    ];
  },
);

await printResults({
  async timeoutListeners() {
    const [socket] = await socketPair();
    return [9000, 0].map((ms) => socket.setTimeout(ms, stateOf).listenerCount('timeout'));
  },
  async ownBuffer() {
    const parts = [];
    const callback = (size, buffer) => void parts.push(buffer.toString('latin1', 0, size));
    const [client, peer] = await socketPair({ onread: { buffer: Buffer.alloc(2), callback } });
    client.pause();
    await once(peer.end('abcde'), 'finish');
    await socketPair();
    return [parts.length, await once(client.resume(), 'end'), parts];
  },
  async serverOptions() {
    const [, peer] = await socketPair({}, { highWaterMark: 5, pauseOnConnect: true });
    return [peer.readableHighWaterMark, peer.isPaused(), peer._handle.reading];
  },
  blankPort: () => net.createServer().listen(' ', host),
  descriptor: () => new net.Socket(-1),
  datagramType: () => dgram.createSocket(null),
  async ownBufferEnd() {
    const [client, peer] = await socketPair({ onread: { buffer: Buffer.alloc(2), callback() {} } });
    return once((peer.end('a'), client), 'end');
  },
  listenTwice: () => echo.listen(0, host),
  subclass: () => echo instanceof class extends net.Server {},
  async abortedServer() {
    const controller = new AbortController();
    const server = net.createServer().unref().listen({ port: 0, host, signal: controller.signal });
    await once(server, 'listening');
    return [server._handle.hasRef(), controller.abort(), server.listening];
  },
  abortedEarly: () =>
    once(net.createServer().listen({ port: 0, host, signal: AbortSignal.abort() }), 'close'),
});

await printEach(
  'listen',
  [
    ['0', host],
    [{ port: null, host }],
    [{ port: undefined, host }],
    [undefined, host],
    [null, host],
    [0, '127.0.0.2', 5],
    [address],
    [`${port}`, host],
  ],
  (given) => {
    const server = net.createServer().listen(...given);
    return once(server, 'listening').then(
      () => [{ ...server.address(), port: server.address().port > 0 }, server._connectionKey],
      errorOf,
    );
  },
);

const folder = fs.mkdtempSync(`${tmpdir()}/sockets-`);
process.chdir(folder);
process.umask(0o077);
fs.writeFileSync('file', '');
await printEach(
  'path',
  ['a', { path: 'b', readableAll: true }, { path: 'c', writableAll: true }, `\0${folder}`, 'file', 'none/a'],
  async (given) => {
    const path = given.path ?? given;
    const server = net.createServer().listen(given);
    const failure = await once(server, 'listening').then(
      () => null,
      (error) => error,
    );
    const client = net.connect(path);
    if (failure !== null)
      return [failure, await next(client, 'error')].map((error) => [error.message, { ...error }]);
    const [peer] = await Promise.all([next(server, 'connection'), next(client, 'connect')]);
    const modes = () => fs.readdirSync('.').map((name) => fs.statSync(name).mode.toString(8));
    return [
      server.address() === path,
      [client, peer].map((end) => [end.address(), end.remotePort, outcomeOf(() => end.resetAndDestroy())]),
      modes(),
      void server.close(),
      modes(),
    ];
  },
);
process.chdir('/');
fs.rmSync(folder, { recursive: true });

const [receiver, partner, other] = [0, 1, 2].map(() => dgram.createSocket('udp4').bind(0, host));
await Promise.all([receiver, partner, other].map((socket) => once(socket, 'listening')));
await new Promise((resolve) => receiver.connect(partner.address().port, host, resolve));
for (const [name, socket] of Object.entries({ other, partner }))
  socket.send(name, receiver.address().port, host);
console.log(
  String(await next(receiver, 'message')),
  outcomeOf(() => dgram.createSocket('udp4').getRecvBufferSize()),
);
process.exit();
