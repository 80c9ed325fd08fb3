// The requests and responses of HTTP/2's compatibility API, and the state of a session.
import { once } from 'node:events';
import http2 from 'node:http2';
import { text } from 'node:stream/consumers';
import { printResults, resultOf } from './outcomes.lib.mjs';

const stateOf = (response) =>
  ['headersSent', 'finished', 'writableEnded', 'writable', 'sendDate', 'statusCode'].map(
    (name) => response[name],
  );
const each = (values, call) => Promise.all(values.map((value) => resultOf(() => call(value))));

const handlers = {
  '/headers': (request, response) =>
    printResults({
      request: () => [
        request.scheme,
        request.authority,
        request.complete,
        request.aborted,
        typeof response.socket,
      ],
      statuses: () => each([99, 100, 199, 200, 600, 599], (code) => (response.statusCode = code)),
      set: () =>
        each(
          [[':path', 1], ['a', null], ['a'], [' A ', 1], ['b', 2], ['c', 3], ['connection', 'close']],
          (pair) => response.setHeader(...pair),
        ),
      change: () => [
        response.appendHeader('a', '4'),
        response.removeHeader(' B '),
        response.removeHeader('Date'),
      ],
      get: () => [
        response.getHeaders(),
        response.getHeaderNames(),
        response.hasHeader(' A '),
        response.hasHeader('b'),
      ],
      informational: () =>
        each([99, 101, 200], (status) => response.stream.additionalHeaders({ ':status': status })),
      hints: () => [
        response.writeContinue(),
        response.writeEarlyHints({ link: '</a>; rel=preload' }),
        stateOf(response),
      ],
      head: () => stateOf(response.writeHead(201, ['C', '5', 'c', '6'])),
      late: () =>
        each(['setHeader', 'removeHeader', 'writeHead', 'writeContinue'], (name) => response[name]('a', '1')),
      lateHints: () => response.writeEarlyHints({ link: '</a>; rel=preload' }),
      body: async () => [await text(request), request.complete, request.trailers, request.rawTrailers],
      write: () =>
        new Promise((resolve) =>
          response.write('6869', 'hex', () => resolve(response.addTrailers({ Sum: 1 }))),
        ),
      end: () => stateOf(response.end('21', 'hex')),
      endAgain: () => new Promise((resolve) => response.end(resolve)),
    }),
  '/pairs': (_request, response) =>
    new Promise((resolve) =>
      response
        .writeHead(200, [
          ['a', '1'],
          ['b', '2'],
        ])
        .end(() => resolve()),
    ),
  '/empty': (_request, response) => response.end(null),
  async '/abort'(request, response) {
    response.flushHeaders();
    await once(response, 'close');
    await printResults({
      aborted: () => [request.aborted, request.complete, typeof response.socket, response.writeContinue()],
      head: () => response.writeHead(500).statusCode,
      write: () => new Promise((resolve) => response.write('x', (error) => resolve(error.code))),
    });
  },
};

let handled;
const server = http2.createServer(
  (request, response) => (handled = handlers[request.url](request, response)),
);
server.updateSettings({ maxConcurrentStreams: 7 });
await once(server.listen(0, '127.0.0.1'), 'listening');
const session = http2.connect(`http://127.0.0.1:${server.address().port}`);
console.log(session.state, session.originSet, session.connecting);

for (const path of Object.keys(handlers)) {
  const events = [];
  const expectation = path === '/empty' && { expect: '100-continue' };
  const stream = session.request(
    { ':method': 'POST', ':path': path, ':authority': 'shop', ...expectation },
    { waitForTrailers: true },
  );
  for (const name of ['continue', 'headers', 'response', 'trailers'])
    stream.on(name, (headers) => events.push(name, { ...headers, date: typeof headers?.date }));
  stream.on('wantTrailers', () => stream.sendTrailers({ size: '4' }));
  stream.on('response', () => path === '/abort' && stream.close(http2.constants.NGHTTP2_CANCEL));
  let body = '';
  stream.on('data', (data) => (body += data));
  await once(stream.end('body'), 'close');
  await handled;
  console.log(path, JSON.stringify(events), body);
}

const ping = (...payload) =>
  new Promise((resolve) => session.ping(...payload, (error) => resolve(error?.code)));
await printResults({
  state: () => [
    session.pendingSettingsAck,
    session.remoteSettings.maxConcurrentStreams,
    session.state.nextStreamID,
  ],
  window: () => [session.setLocalWindowSize(100_000), session.state.effectiveLocalWindowSize],
  settings: () =>
    new Promise((resolve) =>
      session.settings({ initialWindowSize: 9 }, (_error, all) => resolve(all.initialWindowSize)),
    ),
  badPings: () => each(['12345678', Buffer.alloc(7)], ping),
  manyPings: () => Promise.all(Array.from({ length: 11 }, () => ping())),
  destroy: () => Promise.all([ping(), session.destroy()]),
  destroyed: () => [session.state, typeof session.socket],
  calls: () => each(['ping', 'settings', 'goaway', 'setLocalWindowSize', 'close'], (name) => session[name]()),
});
server.close();
