// How HTTP/2 sessions start and end, which frames they send, and which protocols a secure server accepts.
import { once } from 'node:events';
import http2 from 'node:http2';
import https from 'node:https';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { eventsOf, fieldsOf, host, identity, listen, next, printEach, socketPair } from './loopback.lib.mjs';
import { outcomeOf, printResults } from './outcomes.lib.mjs';

const [DATA, HEADERS, RESET, SETTINGS, PING, GOAWAY, WINDOW_UPDATE] = [0, 1, 3, 4, 6, 7, 8];
const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
/** `GET http://a/` as a header block. */
const REQUEST = '828684010161';
const hex = (value, bytes = 4) => value.toString(16).padStart(2 * bytes, '0');
const frame = (type, flags, stream, payload = '') =>
  Buffer.from(hex(payload.length / 2, 3) + hex(type, 1) + hex(flags, 1) + hex(stream) + payload, 'hex');

/**
 * Runs a script against a session whose peer is a plain socket. `send` writes frames, and resolves to the frames
 * that the session has sent by the time it is idle or closed. Repeated GOAWAY frames are left out.
 */
async function withPeer(side, script, options) {
  const [own, peer] = await socketPair({ noDelay: true }, { noDelay: true });
  const session =
    side === 'client'
      ? http2.connect('http://shop', { ...options, createConnection: () => own })
      : http2.performServerHandshake(own, options);
  const events = eventsOf(session, 'goaway error close stream');
  const closed = Promise.all([next(peer, 'close'), next(session, 'close')]);
  const frames = [];
  let [bytes, at, hasGoaway] = [Buffer.alloc(0), side === 'client' ? PREFACE.length : 0, false];
  peer.on('data', (data) => {
    bytes = Buffer.concat([bytes, data]);
    while (at + 9 <= bytes.length && at + 9 + bytes.readUIntBE(at, 3) <= bytes.length) {
      const [type, flags, stream] = [bytes[at + 3], bytes[at + 4], bytes.readUInt32BE(at + 5)];
      const payload = bytes.subarray(at + 9, (at += 9 + bytes.readUIntBE(at, 3)));
      const content = type === HEADERS ? '' : type === DATA ? payload.length : payload.toString('hex');
      if (type === PING) peer.emit('pong');
      else if (type !== GOAWAY || !hasGoaway) frames.push([type, flags, stream, content].join(' '));
      hasGoaway ||= type === GOAWAY;
    }
  });
  async function send(...given) {
    for (const batch of [given, [], []]) {
      if (session.destroyed) await closed;
      else peer.write(Buffer.concat([...batch, frame(PING, 0, 0, hex(0, 8))]));
      await Promise.race([next(peer, 'pong'), closed]);
    }
    return frames.splice(0);
  }
  if (side === 'server') peer.write(PREFACE);
  await send(frame(SETTINGS, 0, 0));
  await send(frame(SETTINGS, 1, 0));
  return [await script(session, send, peer), events, fieldsOf(session, 'destroyed type')];
}

await printEach(
  'ending',
  [
    (session) => session.destroy(),
    (session) => session.destroy(0),
    (session) => session.destroy(11),
    (session) => session.destroy(new Error('broken')),
    (session) => session.destroy(new Error('broken'), 7),
    (session) => session.close(),
    (session) => session.goaway(),
    (session) => session.goaway(11, 3, Buffer.from('why')),
  ],
  (end) =>
    withPeer('server', async (session, send) => {
      const streams = [];
      session.on('stream', (stream) => streams.push([stream, eventsOf(stream, 'error close')]));
      await send(frame(HEADERS, 5, 3, REQUEST));
      end(session);
      return [await send(), streams.map(([{ rstCode }, events]) => [rstCode, events])];
    }),
);

await printEach(
  'received',
  [
    frame(GOAWAY, 0, 0, hex(1) + hex(0)),
    frame(GOAWAY, 0, 0, `${hex(3)}${hex(0)}61`),
    frame(RESET, 0, 3, hex(0)),
    frame(RESET, 0, 3, hex(8)),
    frame(HEADERS, 5, 1, '88'),
    frame(99, 0, 0),
  ],
  (given) =>
    withPeer('client', async (session, send) => {
      const seen = [1, 3].map(() => eventsOf(session.request().resume(), 'response error close'));
      session.on('goaway', (_code, _last, data) => seen.push(String(data)));
      return [await send(), await send(given), seen];
    }),
);

await printEach('failed peer', [2, 11], (code) =>
  withPeer('client', (_session, send) => send(frame(GOAWAY, 0, 0, hex(0) + hex(code)))),
);

const setting = (id, value) => frame(SETTINGS, 0, 0, hex(id, 2) + hex(value));
const grant = (stream, bytes) => frame(WINDOW_UPDATE, 0, stream, hex(bytes));
await printResults({
  sendWindows: () =>
    withPeer('client', async (session, send) => {
      await send(setting(4, 3));
      session.request({ ':method': 'POST' }).write(Buffer.alloc(70_000));
      const seen = [await send()];
      for (const each of [
        grant(1, 2),
        setting(4, 10),
        setting(4, 5),
        grant(1, 6),
        grant(1, 99_999),
        grant(0, 7),
      ])
        seen.push(await send(each), session.state.remoteWindowSize);
      return seen;
    }),
  receiveWindows: () =>
    withPeer(
      'server',
      async (session, send) => {
        session.on('stream', (stream) => stream.resume());
        const seen = [await send(frame(HEADERS, 4, 1, REQUEST))];
        for (const bytes of [49, 1, 49]) seen.push(await send(frame(DATA, 0, 1, hex(0, bytes))));
        for (const size of [65_535, 70_000]) seen.push(session.setLocalWindowSize(size), await send());
        return [seen, session.state.lastProcStreamID, session.state.nextStreamID];
      },
      { settings: { initialWindowSize: 100 } },
    ),
  concurrency: () =>
    withPeer('client', async (session, send) => {
      await send(setting(3, 1));
      for (let count = 0; count < 3; count += 1) session.request().resume();
      return [await send(), await send(frame(HEADERS, 5, 1, '88')), await send(setting(3, 2), grant(1, 1))];
    }),
  oldStream: () =>
    withPeer('server', async (session, send) => {
      session.on('stream', (stream) => stream.respond({}, { endStream: true }));
      return [await send(frame(HEADERS, 5, 3, REQUEST)), await send(frame(RESET, 0, 3, hex(8)))];
    }),
  settings: () =>
    withPeer('client', async (session, send) => {
      const seen = [outcomeOf(() => session.settings({}, 1))];
      session.settings({ maxFrameSize: 20_000 }, (error) => seen.push(error));
      seen.push(await send(), session.pendingSettingsAck, await send(frame(SETTINGS, 1, 0)));
      return [seen, session.pendingSettingsAck, { ...session.localSettings }, { ...session.remoteSettings }];
    }),
});

for (const isClosing of [false, true])
  await printEach('lost connection', ['end', 'resetAndDestroy'], (how) =>
    withPeer('client', async (session, send, peer) => {
      const stream = session.request().resume();
      const events = eventsOf(stream, 'error');
      await send();
      if (isClosing) await send(frame(GOAWAY, 0, 0, hex(1) + hex(0)));
      peer[how]();
      await Promise.all([next(session, 'close'), next(stream, 'close')]);
      return [events, stream.rstCode];
    }),
  );

/** Creates a session on a socket that never connects, because its lookup does not finish. */
const unconnected = (authority, options) =>
  http2.connect(authority, {
    ...options,
    createConnection: () => connect({ host: 'shop', port: 1, lookup() {} }),
  });
await printEach(
  'authority',
  [
    ['http://a'],
    ['https://a'],
    ['https://a:8', { servername: 'b' }],
    [{ host: 'c', port: 1 }],
    [{ port: 1 }, { protocol: 'http:' }],
  ],
  (given) => {
    const stream = unconnected(...given).request();
    return [stream.sentHeaders, stream.pending, stream.state];
  },
);
await printEach('signal', [1, {}, null], (signal) => unconnected('http://a').request({}, { signal }).pending);
await printEach('cancelled', [undefined, new Error('broken')], async (reason) => {
  const session = unconnected('http://a').on('error', () => {});
  const failed = next(session.request(), 'error');
  session.destroy(reason);
  return fieldsOf(await failed, 'message cause');
});
await printEach(
  'custom settings',
  [10, 11],
  (length) => void http2.createServer({ remoteCustomSettings: Array(length).fill(99) }),
);

const reply = (request, response) =>
  response.end(`${request.httpVersion} ${request.constructor.name} ${response.constructor.name}`);
class OwnRequest extends http2.Http2ServerRequest {}
class OwnResponse extends http2.Http2ServerResponse {}
const plain = http2.createServer({ Http2ServerRequest: OwnRequest, Http2ServerResponse: OwnResponse }, reply);
const origin = `http://${host}:${(await listen(plain)).port}`;
await printResults({
  protocol: () => http2.connect(origin.replace('http', 'ftp')),
  options: () => http2.connect(origin, 5),
  listener: () =>
    new Promise((resolve) =>
      http2.connect(origin, ({ originSet, connecting }) => resolve([originSet, connecting])),
    ),
  promised: async () => text((await promisify(http2.connect)(origin)).request()),
  earlyPing: () => new Promise((resolve) => http2.connect(origin).ping((error) => resolve(error.code))),
  earlySettings: () =>
    new Promise((resolve) =>
      http2.connect(origin).settings({ maxFrameSize: 20_000 }, (_error, all) => resolve(all.maxFrameSize)),
    ),
  async earlyGoaway() {
    http2.connect(origin).goaway();
    return new Promise((resolve) => plain.on('session', (session) => session.on('goaway', resolve)));
  },
  idle: () => next((plain.setTimeout(1), http2.connect(origin).on('error', () => {})), 'close'),
  async idleWithListener() {
    http2.connect(origin);
    return (await new Promise((resolve) => plain.setTimeout(1, resolve))).destroyed;
  },
});

const trust = { ca: identity('server').cert, rejectUnauthorized: false };
await printEach(
  'secure',
  [{}, { allowHTTP1: true }, { ALPNCallback: ({ protocols }) => protocols[0] }],
  async (options) => {
    const server = http2.createSecureServer({ ...identity('server'), ...options }, reply);
    const address = await listen(server);
    const seen = [];
    for (const name of [host, 'shop']) {
      const lookup = (_name, _options, done) => setImmediate(done, null, host, 4);
      const session = await new Promise((resolve) =>
        http2.connect(`https://${name}:${address.port}`, { ...trust, lookup, family: 4 }, resolve),
      );
      seen.push(
        fieldsOf(session, 'encrypted alpnProtocol originSet').replace(address.port, 'PORT'),
        session.socket.servername,
        await text(session.request()),
      );
      seen.push(session.destroy(), session.originSet);
    }
    for (const ALPNProtocols of [undefined, ['http/1.1']])
      seen.push(
        await once(https.get({ ...address, ...trust, ALPNProtocols, agent: false }), 'response').then(
          ([{ statusCode }]) => statusCode,
          ({ code }) => code,
        ),
      );
    server.on('unknownProtocol', (socket) => socket.end('own'));
    return [seen, options.allowHTTP1 ?? (await text(tls.connect({ ...address, ...trust })))];
  },
);
process.exit();
