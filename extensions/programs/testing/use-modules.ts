import { AsyncLocalStorage } from 'node:async_hooks';
import { createHmac, hkdf, webcrypto } from 'node:crypto';
import { EventEmitter, on, once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { join, posix, relative, resolve, win32 } from 'node:path';
import { performance as measured } from 'node:perf_hooks';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import {
  createBrotliCompress,
  createBrotliDecompress,
  createGunzip,
  createGzip,
  inflateSync,
} from 'node:zlib';

const encoder = new TextEncoder();
const context = new AsyncLocalStorage<string>();

/** Returns the async context's value in timer callbacks, after an await, and outside the context. */
async function contexts(): Promise<unknown[]> {
  const seen: unknown[] = [];
  context.run('inside', () => {
    setTimeout(() => seen.push(context.getStore()), 5);
    setImmediate(() => seen.push(context.getStore()));
    void wait(8).then(() => seen.push(context.getStore()));
  });
  await wait(20);
  return [...seen, context.getStore()];
}

/** Returns whether data survives a round trip through streaming gzip and Brotli. */
async function roundTripCompression(): Promise<boolean> {
  const data = Array.from({ length: 3000 }, (_value, at) => `line ${at}\n`);
  const packed: Buffer[] = [];
  const gzip = createGzip();
  gzip.on('data', (chunk: Buffer) => packed.push(chunk));
  await pipeline(Readable.from(data), gzip);
  const brotli = Readable.from([Buffer.concat(packed)])
    .pipe(createGunzip())
    .pipe(createBrotliCompress());
  return (await text(brotli.pipe(createBrotliDecompress()))) === data.join('');
}

async function decompressInvalidData(): Promise<unknown> {
  const stream = Readable.from([Buffer.from('this is not compressed')]).pipe(createGunzip());
  return text(stream).catch(({ code }: { code: string }) => code);
}

/** Returns the reasons of two combined signals: one that times out, and one that the program aborts. */
async function aborts(): Promise<unknown[]> {
  const stopped = new AbortController();
  const timeout = AbortSignal.any([stopped.signal, AbortSignal.timeout(10)]);
  const own = AbortSignal.any([stopped.signal, AbortSignal.timeout(1000)]);
  await once(timeout, 'abort');
  stopped.abort('stopped');
  return [(timeout.reason as Error).name, own.reason as unknown];
}

async function events(): Promise<unknown[]> {
  const emitter = new EventEmitter();
  const seen: unknown[] = [];
  setTimeout(() => emitter.emit('value', 1), 1);
  setTimeout(() => emitter.emit('value', 2), 2);
  for await (const [value] of on(emitter, 'value') as AsyncIterable<number[]>)
    if (seen.push(value) === 2) break;
  return seen;
}

async function checkSignature(): Promise<boolean> {
  const algorithm = { name: 'HMAC', hash: 'SHA-256' };
  const key = await webcrypto.subtle.importKey('raw', encoder.encode('secret'), algorithm, false, ['sign']);
  const signature = Buffer.from(await webcrypto.subtle.sign('HMAC', key, encoder.encode('data')));
  return createHmac('sha256', 'secret').update('data').digest().equals(signature);
}

function marks(): number {
  measured.mark('begin');
  return measured.measure('all', 'begin').duration;
}

/** Returns the resources that keep the program alive: a server, and one of two timers. */
function resources(): string[] {
  const server = createServer().listen(80);
  const timers = [setTimeout(() => {}, 10), setTimeout(() => {}, 10).unref()];
  const found = process.getActiveResourcesInfo();
  for (const timer of timers) clearTimeout(timer);
  server.close();
  return found;
}

/** Checks that HTTP servers are instances of their class, even if it is called without `new`. */
function servers(): boolean[] {
  const called = Reflect.apply(http.Server, undefined, []) as http.Server;
  return [called, http.createServer(), new http.Server()].map((server) => server instanceof http.Server);
}

const copied = structuredClone({ at: new Date(0), list: new Set([1]), bytes: encoder.encode('ö') });

/** The program's observations, for its test. */
export const seen = {
  contexts: await contexts(),
  compressed: await roundTripCompression(),
  broken: await decompressInvalidData(),
  inflated: String(inflateSync(Buffer.from('eJwrSS0uAQAEXQHB', 'base64'))),
  aborts: await aborts(),
  events: await events(),
  signed: await checkSignature(),
  derived: (await promisify(hkdf)('sha256', 'key', 'salt', 'info', 8)).byteLength,
  marks: marks(),
  copied: [copied.at instanceof Date, copied.list.has(1), new TextDecoder().decode(copied.bytes)],
  machine: [hostname(), networkInterfaces()['eth0']?.[0]?.address],
  args: parseArgs({ options: { port: { type: 'string' } } }).values.port,
  serialized: deserialize(serialize({ a: [1] })) as unknown,
  required: (createRequire(import.meta.url)('node:path') as { sep: string }).sep,
  paths: [
    ...[resolve('data'), relative('data', '/tmp'), posix.relative('/data/a', 'data'), join('data', 'log')],
    ...[win32.resolve('data'), pathToFileURL('data/').href],
  ],
  resources: resources(),
  servers: servers(),
  secure: https.createServer() instanceof https.Server,
  today: new Intl.DateTimeFormat('en-US', { timeZone: 'UTC' }).format(),
  stack: new Error('here').stack?.replace(/:\d+:\d+/g, ''),
  // Packages use these tags to distinguish Node from a browser.
  kinds: [process, globalThis].map((value) => Object.prototype.toString.call(value)),
  kept: new WeakRef(copied).deref() === copied,
};
