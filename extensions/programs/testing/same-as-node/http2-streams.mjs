// The state and the events of both ends of an HTTP/2 stream, for each way to use it and to end it.
import { once } from 'node:events';
import http2 from 'node:http2';
import { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { eventsOf, fieldsOf, listen, next, printEach } from './loopback.lib.mjs';
import { outcomeOf, printResults } from './outcomes.lib.mjs';

const POST = { ':method': 'POST' };
const EVENTS = 'continue headers response trailers aborted timeout error close';
const server = http2.createServer({ settings: { enableConnectProtocol: true } });
const { host, port } = await listen(server);
const session = http2.connect(`http://${host}:${port}`);
await once(session, 'remoteSettings');

/** Waits until each end has handled the other's frames, and the frames that those cause. */
async function settle() {
  for (let trips = 0; trips < 4; trips += 1) await new Promise((resolve) => session.ping(resolve));
}

const stateOf = (stream) =>
  fieldsOf(stream, 'closed destroyed aborted rstCode headersSent writableEnded pending');

/** Opens a stream and calls `act` with both ends. Returns its result, and what has happened to each end. */
async function exchange(headers, act, options) {
  const client = session.request({ ':authority': 'shop', ...headers }, options);
  const onClient = eventsOf(client, EVENTS);
  const [peer, received, flags] = await once(server, 'stream');
  const onServer = eventsOf(peer, EVENTS);
  const result = await act(client, peer, received);
  await settle();
  return [result, flags, peer.endAfterHeaders, onClient, stateOf(client), onServer, stateOf(peer)];
}

const ENDINGS = [
  (stream) => stream.close(2),
  (stream) => stream.close(99),
  (stream) => stream.destroy(),
  (stream) => stream.destroy(new Error('broken')),

  (stream) => stream.close(),
  (stream) => stream.close(8),
  (stream) => stream.end('last').close(),
  (stream) => stream.end('last'),
];
for (const side of [0, 1])
  await printEach(`ended by side ${side}`, ENDINGS, (end) =>
    exchange(POST, async (client, peer) => {
      const data = [client, peer].map((stream) => eventsOf(stream.setEncoding('utf8'), 'data'));
      peer.respond();
      await settle();
      end([client, peer][side]);
      return data;
    }),
  );

await printEach(
  'request',
  [
    [{}],
    [{}, { endStream: false }],
    [POST, { endStream: true }],
    [{ ':method': 'DELETE' }],
    [{ ':method': 'CONNECT' }],
    [{ ':method': 'CONNECT', ':protocol': 'chat' }],
    [{ ':method': 'CONNECT', ':scheme': 'http' }],
    [{ ':method': 'CONNECT', ':authority': undefined }],
    [{ ':authority': undefined, host: 'own' }],
    [{ a: undefined, '': 1, te: 'trailers', age: [1], B: 1, b: 2 }],
    [{ te: ['trailers', 'gzip'] }],
    [{ age: 1, Age: 2 }],
    [{ a: 1, b: 2, [http2.sensitiveHeaders]: ['B'] }],
  ],
  ([headers, options]) =>
    exchange(
      headers,
      (_client, peer, received) => [{ ...received }, received[http2.sensitiveHeaders], peer.headRequest],
      options,
    ),
);

await printEach(
  'response',
  [
    [200],
    [199],
    [599],
    [600],
    [204],
    [205],
    [304],
    [200, { endStream: true }],
    [200, { sendDate: false }],
    [200, 5],
  ],
  ([status, options]) =>
    exchange({}, (client, peer) => {
      client.resume();
      peer.respond({ ':status': status }, options);
      return Object.keys(peer.sentHeaders);
    }),
);

await printEach('informational', [100, '102', 199, 'x'], (status) =>
  exchange({}, (_client, peer) => [peer.additionalHeaders({ ':status': status }), peer.sentInfoHeaders]),
);

const callsOn = (stream) =>
  ['additionalHeaders', 'sendTrailers', 'respond'].map((name) => outcomeOf(() => stream[name]({})));
const halvesOf = ({ state }) => [state.localClose, state.remoteClose];
await printResults({
  lateCalls: () =>
    exchange({}, (_client, peer) =>
      ['respond', 'close', 'destroy'].map((name) => (peer[name](), callsOn(peer))),
    ).then(
      (result) =>
        // Node does not send the response of a stream that is destroyed in the same tick. The simulation does.
        result[0],
    ),
  closeArguments: () =>
    exchange({}, (client) =>
      [[-1], [2 ** 32], [0, 1]].map((given) => outcomeOf(() => client.close(...given))),
    ),
  closeTwice: () =>
    exchange(
      {},
      (client) => new Promise((resolve) => [8, 2].map((code) => client.resume().close(code, resolve))),
    ),
  destroyedAtResponse: () =>
    exchange(
      {},
      (client, peer) =>
        void [client.on('response', () => client.destroy()), peer.respond({}, { endStream: true })],
    ),
  cancelledWithData: () => exchange(POST, (client) => [client.resume().end(Buffer.alloc(200_000)).close(8)]),
  lateTimeout: () =>
    exchange({}, (client) =>
      client
        .destroy()
        .setTimeout(1, () => {})
        .listenerCount('timeout'),
    ),
  halves: () =>
    exchange({}, async (client, peer) => [
      await settle(),
      halvesOf(client),
      halvesOf(peer),
      client.destroy().state,
    ]),
  emptyResponse: () => exchange({}, (client, peer) => text((peer.end(''), client))),
  unreadResponse: () => exchange({}, (_client, peer) => void peer.end('a')),
  pausedRequest: () =>
    exchange(POST, (client, peer) => void [client.resume().end('a'), peer.pause().end('b')]),
  unreadRequest: () => exchange(POST, (client, peer) => void [client.resume().end('a'), peer.end('b')]),
  noTrailers: () =>
    exchange(POST, (client, peer) => text((client.end('a'), peer)), { waitForTrailers: true }),
  trailersTwice: () =>
    exchange(
      POST,
      async (client) => {
        await once(client.end(), 'wantTrailers');
        return [{ ':status': 1 }, { a: 1 }, { a: 2 }].map((each) =>
          outcomeOf(() => client.sendTrailers(each)),
        );
      },
      { waitForTrailers: true },
    ),
  backpressure: () =>
    exchange(POST, async (client, peer) => {
      client.end(Buffer.alloc(200_000));
      await settle();
      return [client.writableFinished, client.bufferSize > 0, (await text(peer)).length];
    }),
  readAfterReset: () =>
    exchange(POST, async (client, peer) => {
      peer.end('kept');
      await settle();
      return [client.destroyed, await text(client)];
    }),
});

/** Like `exchange`, with the request and the response of the compatibility API. */
function compatible(headers, act) {
  const served = once(server, 'request');
  return exchange(headers, async (client) => {
    const [request, response] = await served;
    const events = [
      eventsOf(request, 'aborted timeout'),
      eventsOf(request, 'end'),
      eventsOf(response, 'finish close timeout'),
      eventsOf(client.setEncoding('utf8'), 'data'),
    ];
    const result = await act(request, response, client);
    await settle();
    return [
      result,
      events,
      fieldsOf(request, 'complete aborted'),
      fieldsOf(response, 'finished _header writableCorked'),
    ];
  });
}

await printEach(
  'compatible',
  [
    (request) =>
      fieldsOf(Object.assign(request, { method: 'PUT', url: '/b' }), 'method url authority rawHeaders'),
    ({ socket, stream, connection }, response) => {
      socket.label = 'own';
      return [
        socket === connection,
        socket instanceof Socket,
        ['rstCode', 'localPort', 'none'].map((name) => name in socket),
        socket.address().port === port,
        stream.session.socket.label,
        response.connection.remoteAddress,
      ];
    },
    async ({ socket, stream }) => {
      socket.setTimeout(1);
      await next(stream.session, 'timeout');
      socket.setTimeout(0);
    },
    ({ socket }) => [
      void socket.destroy(),
      socket.destroyed,
      typeof socket.localPort,
      socket instanceof Socket,
    ],
    (request) => new Promise((resolve) => request.setTimeout(1, resolve)),
    (_request, response) => new Promise((resolve) => response.setTimeout(1, resolve)),
    (_request, response) => response.destroy(new Error('broken')),
    (_request, response) => [response.stream.close(), response.writeHead(500).statusCode],
    async (request, response, client) => {
      await once((client.close(8), response), 'close');
      return [
        response.writeContinue(),
        response.writeEarlyHints({ link: '</a>; rel=preload' }),
        response.flushHeaders(),
        response.write('a'),
        request.complete,
      ];
    },
    (_request, response) =>
      new Promise((resolve) => response.end('a').write('b', (error) => resolve(error.code))),
    ({ stream: { session: own } }) => {
      own.socket.label = 'session';
      own.socket.setTimeout(9000, () => {});
      return [
        own.socket.label,
        own.socket.address().port === port,
        own.listenerCount('timeout'),
        void own.setTimeout(0),
      ];
    },
    (_request, response) => [response.destroy(), response.writeHead(500).statusCode],
    (_request, response) => [
      response.cork(),
      response.cork(),
      response.uncork(),
      response.write('a'),
      response.writableLength,
    ],
    (_request, response) => [
      response.setHeader('a', 1),
      response.writeHead(201, 'Made', { A: 2 }).getHeaders(),
    ],

    (_request, response, client) => void [client.end(), response.end('é').end('b')],
    (request, _response, client) => once((client.end('a'), request.resume()), 'end'),
    async (request, _response, client) => {
      client.end(Buffer.alloc(300_000));
      await once(request, 'readable');
      await settle();
      return [client.writableFinished, (await text(request)).length];
    },
  ],
  (act) => compatible(POST, act),
);

server.on('request', () => console.log('The request is not checked.'));
const expecting = session.request({ ...POST, expect: '100-continue' });
(await once(server, 'checkContinue'))[1].writeHead(417);
console.log((await next(expecting, 'response'))[':status']);
process.exit();
