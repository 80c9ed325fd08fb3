// Shows what remains of a request after each kind of redirect, within its origin and to another one.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const HEADERS = {
  authorization: 'Bearer a',
  'proxy-authorization': 'Basic b',
  cookie: 'c=1',
  'content-encoding': 'identity',
  'content-language': 'en',
  'content-location': '/d',
  'content-type': 'text/x',
  'x-own': 'e',
};

async function handle(request, response) {
  const { method, url, headers } = request;
  const body = await text(request).catch(() => 'aborted');
  const query = new URL(url, 'http://server').searchParams;
  if (query.has('to')) response.writeHead(Number(query.get('status')), { location: query.get('to') });
  else
    console.log(
      method,
      body,
      headers['content-length'],
      ...Object.keys(HEADERS).filter((name) => name in headers),
    );
  response.end();
}

const servers = [0, 1].map(() => createServer((...given) => void handle(...given)).listen(0, '127.0.0.1'));
await Promise.all(servers.map((server) => once(server, 'listening')));
const [own, other] = servers.map((server) => `http://127.0.0.1:${server.address().port}/`);

async function show(status, to, options) {
  try {
    const response = await fetch(`${own}?status=${status}&to=${to}`, options);
    console.log(status, response.status, response.redirected);
  } catch ({ message, cause }) {
    console.log(message, cause?.code);
  }
}

for (const status of [300, 301, 302, 303, 307, 308])
  for (const [method, body] of [['GET'], ['HEAD'], ['POST', 'abc'], ['PUT', 'abc'], ['DELETE']])
    for (const to of ['/', other]) await show(status, to, { method, body, headers: HEADERS });

for (const status of [302, 307])
  await show(status, '/', { method: 'POST', body: 'abc', headers: { 'Content-Length': 3 } });
await show(307, '/', { method: 'POST', body: 'abc', headers: { 'Content-Length': 4 } });
await show(307, '/', { method: 'POST', headers: { 'Content-Length': 0 } });
await show(307, '/', { headers: { 'Content-Length': 0 } });
await show(302, 'http://[');

for (const server of servers) server.close().closeAllConnections();
