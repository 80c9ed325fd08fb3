// How `fetch` follows redirects, and the ways to read a response.
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { printResults, resultOf } from './outcomes.lib.mjs';

const server = http.createServer(async (request, response) => {
  const { method, url, headers } = request;
  const [, status = '200', hops = '1'] = /^\/(\d+)(?:\/(\d+))?$/.exec(url) ?? [];
  const echo = new URLSearchParams({
    method,
    type: headers['content-type'],
    length: headers['content-length'],
    body: await text(request),
  });
  const location = hops === '1' ? '/' : `/${status}/${hops - 1}`;
  response.writeHead(Number(status), {
    location,
    connection: 'close',
    'content-type': 'application/x-www-form-urlencoded',
  });
  response.end(String(echo));
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const origin = `http://127.0.0.1:${server.address().port}`;
const summaryOf = async (response) => [
  response.status,
  response.ok,
  response.redirected,
  await response.text(),
  response.bodyUsed,
];
const read = (path, options, reader = summaryOf) => fetch(origin + path, options).then(reader);

for (const status of [299, 300, 302, 303, 307])
  for (const method of ['post', 'PUT'])
    console.log(status, method, await resultOf(() => read(`/${status}`, { method, body: 'é' })));

await printResults({
  manual: () => fetch(new Request(`${origin}/301`, { redirect: 'manual' })).then(summaryOf),
  forbidden: () => read('/301', { redirect: 'error' }),
  longestChain: () => read('/301/20'),
  tooLongChain: () => read('/301/21'),
  noBody: () => read('/', { method: 'POST', headers: [['Content-Type', 'a/b']] }),
  ownType: () => read('/', { method: 'POST', body: 'a', headers: { 'Content-Type': 'a/b' } }),
  headWithBody: () => read('/', { method: 'HEAD', body: 'a' }),
  url: () => fetch(new URL(origin)).then(summaryOf),
  aborted: () => fetch(new Request(origin, { signal: AbortSignal.abort() })),
  blob: () => read('/', {}, (response) => response.blob()).then(({ type, size }) => [type, size]),
  form: () => read('/', {}, async (response) => [...(await response.formData())]),
  identity: () =>
    read('/', {}, (response) => [
      response instanceof Response,
      response.bodyUsed,
      new Set([response.headers, response.headers]).size,
    ]),
  clone: () => read('/', {}, (response) => Promise.all([response.clone(), response].map(summaryOf))),
  emptyClone: () => read('/204', {}, (response) => response.clone().body),
  lateClone: () => read('/', {}, (response) => response.text().then(() => response.clone())),
  readTwice: () => read('/', {}, (response) => response.arrayBuffer().then(() => response.text())),
});
server.close();
