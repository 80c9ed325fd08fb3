// How `fetch` decodes each pair of content codings, including unknown ones.
import http from 'node:http';
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import { host, listen } from './loopback.lib.mjs';
import { resultOf } from './outcomes.lib.mjs';

const ENCODERS = new Map([
  ['gzip', gzipSync],
  ['X-Gzip', gzipSync],
  ['deflate', deflateSync],
  ['BR', brotliCompressSync],
  ...['identity', 'utf-8', 'constructor'].map((name) => [name, (bytes) => bytes]),
]);

let next;
const server = http.createServer((_request, response) =>
  response.setHeader('content-encoding', next.header).end(next.body),
);
const { port } = await listen(server);

async function print(header, body, method = 'GET') {
  next = { header, body };
  const response = await fetch(`http://${host}:${port}`, { method });
  console.log(header, await resultOf(async () => Buffer.from(await response.arrayBuffer()).toString('hex')));
}

for (const [first, encode] of ENCODERS) {
  const body = encode(Buffer.from('hello'));
  await print(first, body);
  await print(first, body, 'HEAD');
  await print(first, body.subarray(0, -1));
  await print([first, 'gzip'], gzipSync(body));
  for (const [second, encodeAgain] of ENCODERS) await print(`${first} , ${second}`, encodeAgain(body));
}
server.close();
