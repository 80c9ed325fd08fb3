import { resolveObjectURL } from 'node:buffer';
import crypto from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import module from 'node:module';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import hooks from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import util from 'node:util';
import threads from 'node:worker_threads';
import zlib from 'node:zlib';

/** Logs a feature's result, or that this version of Node lacks it. */
async function probe(name, feature, use) {
  console.log(name, feature === undefined ? 'absent' : await use(feature));
}
const isNow = (ms) => Math.abs(ms - Date.now()) < 1000;
const folder = fs.mkdtempSync(join(tmpdir(), 'newer-'));

await probe('Temporal', globalThis.Temporal, ({ Now, Instant }) => {
  process.env.TZ = 'Asia/Tokyo';
  const times = [
    Now.instant(),
    Now.zonedDateTimeISO('UTC'),
    Now.plainDateTimeISO().toZonedDateTime('Asia/Tokyo'),
  ];
  return [
    Now.timeZoneId(),
    Now.instant() instanceof Instant,
    String(Now),
    ...times.map((each) => isNow(each.epochMilliseconds)),
  ];
});
await probe('mtimeInstant', fs.statSync(folder).mtimeInstant, (instant) => isNow(instant.epochMilliseconds));
await probe('randomUUIDv7', crypto.randomUUIDv7, (create) => [
  create()[14],
  isNow(parseInt(create().replace('-', '').slice(0, 12), 16)),
]);
await probe('debounce', util.debounce, (debounce) => {
  const doubled = debounce((value) => value * 2, 20);
  return Promise.all([doubled(1), doubled(2)]);
});
await probe('throttle', util.throttle, async (throttle) => {
  const now = throttle(Date.now, 1, 100);
  const [first, second] = await Promise.all([now(), now()]);
  return second - first > 90;
});
await probe('Utf8Stream', fs.Utf8Stream, async (Utf8Stream) => {
  const stream = new Utf8Stream({ dest: join(folder, 'log') });
  stream.write('ö');
  stream.end();
  await once(stream, 'close');
  return fs.readFileSync(join(folder, 'log'), 'utf8');
});
await probe('getCallSites', util.getCallSites, function caller(get) {
  const [{ functionName, scriptName, lineNumber }] = get(1);
  return [functionName, scriptName.endsWith('/newer-functions.mjs'), lineNumber];
});
await probe('eventLoopUtilization', hooks.eventLoopUtilization, (get) => Object.keys(get()));
await probe('unref', process.unref, (unref) => {
  const timer = setTimeout(() => {}, 1000);
  unref(timer);
  return timer.hasRef();
});
await probe('finalization', process.finalization, ({ register, unregister }) => {
  register(util, (_target, event) => console.log('finalized at', event));
  register(net, () => console.log('unregistered'));
  unregister(net);
});
await probe('sessionStorage', globalThis.sessionStorage, (storage) => {
  storage.setItem('a', 1);
  storage.b = 2;
  return [
    storage.getItem('b'),
    storage.a,
    storage.length,
    Object.keys(storage),
    storage.getItem('c'),
    typeof localStorage,
  ];
});
await probe(
  'Dirent.path',
  fs.readdirSync(join(folder, '..'), { withFileTypes: true })[0].path,
  (path) => typeof path,
);

await probe('findPackageJSON', module.findPackageJSON, (find) => {
  for (const path of ['package.json', 'src/a.js', 'node_modules/b/package.json']) {
    fs.mkdirSync(join(folder, path, '..'), { recursive: true });
    fs.writeFileSync(join(folder, path), '{}');
  }
  const outcomeOf = (specifier) => {
    try {
      return find(specifier, join(folder, 'src/a.js')).replace(folder, '');
    } catch ({ code }) {
      return code;
    }
  };
  return ['./a.js', 'b', 'b/c.js', './none.js', 'none'].map(outcomeOf);
});
await probe('postMessageToThread', threads.postMessageToThread, async (post) => {
  const code = `const threads = require('node:worker_threads');
    process.on('workerMessage', (value, source) => threads.postMessageToThread(source, value.length));
    threads.parentPort.on('message', () => {}).postMessage('ready');`;
  const worker = new threads.Worker(code, { eval: true });
  await once(worker, 'message');
  const [[reply]] = await Promise.all([once(process, 'workerMessage'), post(worker.threadId, 'four')]);
  const failures = await Promise.all(
    [post(0, 1), post(99, 1), post(worker.threadId, null)].map((each) => each.catch(({ code }) => code)),
  );
  await worker.terminate();
  return [reply, failures];
});
await probe('textStream', Response.prototype.textStream, async () => {
  const server = http.createServer((_request, response) =>
    response.writeHead(200, { connection: 'close' }).end('ö'),
  );
  await once(server.listen(0), 'listening');
  const response = await fetch(`http://localhost:${server.address().port}`);
  server.close();
  return Promise.all([response, new Blob(['ä'])].map((each) => Array.fromAsync(each.textStream())));
});
await probe('zstd', zlib.zstdCompressSync, async (compress) => {
  const headers = { 'content-encoding': 'zstd', connection: 'close' };
  const server = http.createServer((_request, response) =>
    response.writeHead(200, headers).end(compress('text')),
  );
  await once(server.listen(0), 'listening');
  const response = await fetch(`http://localhost:${server.address().port}`);
  server.close();
  return (await response.text()) === 'text';
});

const url = URL.createObjectURL(new Blob(['content']));
console.log(url.length, await resolveObjectURL(url).text(), URL.revokeObjectURL(url), resolveObjectURL(url));

const histogram = hooks.createHistogram();
histogram.recordDelta();
await sleep(50);
histogram.recordDelta();
console.log(histogram.count, histogram.min > 40e6);

const blockList = new net.BlockList();
blockList.addAddress('127.0.0.1');
for (const [ofServer, ofClient] of [
  [{ blockList }, {}],
  [{}, { blockList }],
]) {
  const server = net.createServer(ofServer, (socket) => socket.end('served')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = net.connect({ host: '127.0.0.1', port: server.address().port, ...ofClient });
  console.log(await socket.toArray().then(String, (error) => `${error.code} ${error.message}`));
  server.close();
}
fs.rmSync(folder, { recursive: true });
