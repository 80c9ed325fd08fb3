// Libraries that wrap or promisify functions read their `name` and `length`.
import child_process from 'node:child_process';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import tls from 'node:tls';

const describeFunctions = (owner) =>
  Object.keys(owner)
    .filter((key) => typeof owner[key] === 'function')
    // A function that is anonymous in Node keeps its name in the simulation, for stack traces.
    .map((key) => `${key}: ${owner[key].name || key}/${owner[key].length}`)
    .sort()
    .join(' ');

for (const module of [child_process, dgram, fs.promises, https, os]) console.log(describeFunctions(module));
for (const name of ['access', 'open', 'read', 'readFile', 'readFileSync', 'stat', 'unlink', 'writeFile'])
  console.log(name, fs[name].name, fs[name].length);
console.log(dns.lookup.length, dns.resolve4.length, tls.connect.length, tls.createServer.length);
for (const { createServer, request = net.connect, Server } of [http, net])
  console.log(describeFunctions({ createServer, request, Server }));
for (const method of ['connect', 'end', 'setTimeout', 'write'])
  console.log(net.Socket.prototype[method].length);
console.log(dns.TIMEOUT, dns.promises.SERVFAIL, dns.CANCELLED, dns.EOF);

// Invalid arguments are detected in the same order, and reported with the same messages.
const attempts = [
  () => fs.access(),
  () => fs.copyFile(1, 2),
  () => fs.open('/'),
  () => path.resolve('a', 5),
  () => path.relative(null, 'a'),
  () => crypto.randomFillSync({}),
  () => crypto.randomFill(Buffer.alloc(2)),
  () => crypto.randomFillSync(Buffer.alloc(4), 5),
  () => crypto.getRandomValues(new Float32Array(2)),
  () => crypto.randomUUID(5),
  () => http.createServer(5),
  () => tls.createServer('x'),
];
for (const attempt of attempts)
  try {
    console.log('accepted', attempt());
  } catch ({ name, code, message }) {
    console.log(name, code, message);
  }
const words = crypto.randomFillSync(new Uint32Array(4), 1, 2);
console.log(Array.from(words, (word) => word > 0).join(' '));
console.log(new Uint8Array(crypto.randomFillSync(new ArrayBuffer(64))).some((byte) => byte > 0));
