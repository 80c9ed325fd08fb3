// What `fetch` makes of unusual requests and responses, and how `node:http` sets dates, picks agents and closes connections.
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { fieldsOf, listen, next, printEach } from './loopback.lib.mjs';
import { printResults } from './outcomes.lib.mjs';

const originOf = ({ host, port }) => `http://${host}:${port}/`;
const failureOf = ({ name, message }) => `${name}: ${message}`;
const readAll = async (response) => [
  response.status,
  response.statusText,
  [...response.headers],
  await response.text(),
];

/** Starts a request to a new server. Returns the server's socket, and the promise of the response. */
async function startRequest(options) {
  const server = net.createServer();
  const response = fetch(originOf(await listen(server)), options);
  const socket = await next(server, 'connection');
  await next(
    socket.on('error', () => {}),
    'data',
  );
  return [socket, response];
}

const OK = 'HTTP/1.1 200 OK\r\n';
const PARTIAL = `${OK}content-length: 4\r\n\r\nab`;
const zipped = gzipSync('zipped').toString('latin1');
await printEach(
  'response',
  [
    '',
    'nonsense\r\n\r\n',
    OK,
    PARTIAL,
    `${OK}\r\nuntil the end`,
    `HTTP/1.1 103 Hints\r\n\r\n${PARTIAL}cd`,
    'HTTP/1.1 205 Reset\r\ncontent-length: 0\r\n\r\n',
    'HTTP/1.1 302 Nowhere\r\na: location\r\ncontent-length: 0\r\n\r\n',
    `${OK}transfer-encoding: chunked\r\nA: é\r\na: 2\r\n\r\n1\r\na\r\n2\r\nbc\r\n0\r\n\r\n`,
    `${OK}content-encoding: gzip\r\n\r\n${zipped}`,
  ],
  async (bytes) => {
    const [socket, response] = await startRequest();
    socket.end(bytes, 'latin1');
    return response.then(readAll).catch(failureOf);
  },
);

for (const read of [(response) => response.text(), (response) => text(response.body)])
  await printEach(
    'body',
    [
      (socket) => socket.end('cd'),
      (socket) => socket.end(),
      (socket) => socket.resetAndDestroy(),
      (_socket, controller) => controller.abort(),
    ],
    async (interrupt) => {
      const controller = new AbortController();
      const [socket, response] = await startRequest({ signal: controller.signal });
      socket.write(PARTIAL);
      const body = read(await response).catch(({ name, cause }) => [name, cause?.code]);
      interrupt(socket, controller);
      return Promise.all([body, next(socket, 'close')]);
    },
  );

const echo = http.createServer(async (request, response) => {
  const { method, url, headers } = request;
  response.end(
    [method, url, headers['content-type'], headers['content-length'], headers.a, await text(request)].join(
      ' ',
    ),
  );
});
const address = await listen(echo);
const origin = originOf(address);
await printEach(
  'request',
  [
    [`${origin}a?b#c`],
    [{ toString: () => origin }],
    ['/relative'],
    [origin.replace('//', '//ann@')],
    [origin.replace('//', '//:word@')],
    [origin.replace('http', 'httpx')],
    [origin.replace('http', 'xhttp')],
    [origin, { body: 'a' }],
    [origin, { headers: new Headers({ A: '1' }) }],
    [origin, { method: 'PUT', body: Buffer.from('é') }],
    [origin, { method: 'PUT', body: new URLSearchParams('a=1') }],
    [new Request(origin, { method: 'POST', body: 'a' })],
    [origin, { method: 'PUT' }],
  ],
  (given) =>
    fetch(...given).then(
      (response) => response.text(),
      (error) => failureOf(error).replace(address.port, 'PORT'),
    ),
);

const get = async (...given) => text(await next(http.get(...given), 'response'));
await printResults({
  async cancelledBody() {
    const [socket, response] = await startRequest();
    socket.write(PARTIAL);
    return Promise.all([(await response).body.cancel(), next(socket, 'close')]);
  },
  timeouts: () => [AbortSignal.timeout(0).aborted, AbortSignal.abort().aborted],
  longTimeout: () => AbortSignal.timeout(2 ** 32),
  url: () => get(new URL(`${origin}a`), { headers: { a: 1 } }),
  string: () => get(origin, { path: '/b' }),
  constructed: async () => text(await next(new http.ClientRequest(origin).end(), 'response')),
  agents: () =>
    [http.globalAgent, https.globalAgent, new http.Agent({ maxSockets: 2 })].map((agent) =>
      fieldsOf(agent, 'keepAlive scheduling maxSockets'),
    ),
  ownAgent: () => (http.globalAgent = new http.Agent()) === http.get(origin).agent,
});

const server = http.createServer();
const target = await listen(server);
/** Sends a request on a new connection, and returns the server's response object and the client's socket. */
async function arrive() {
  const socket = net.connect(target).on('error', () => {});
  socket.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
  return [(await once(server, 'request'))[1], socket];
}
await printEach(
  'date',
  [
    [{ Date: 'own' }],
    [['a', '1', 'Date', 'own']],
    [
      [
        ['a', '1'],
        ['Date', 'own'],
      ],
    ],
    [['a', 'date']],
    [{ Gate: '1' }],
    [{}, false],
  ],
  async ([headers, sendDate = true]) => {
    const [response, socket] = await arrive();
    Object.assign(response, { sendDate }).writeHead(200, headers).end();
    return String(await next(socket, 'data')).replace(
      /(?<=Date: ).*GMT/,
      (date) => Math.abs(Date.parse(date) - Date.now()) < 60_000,
    );
  },
);

const [[answered, client], [waiting]] = [await arrive(), await arrive()];
const sockets = [answered.socket, waiting.socket];
await next((answered.end(), client), 'data');
for (const name of ['closeIdleConnections', 'closeAllConnections']) {
  server[name]();
  console.log(
    name,
    sockets.map(({ destroyed }) => destroyed),
  );
}
process.exit();
