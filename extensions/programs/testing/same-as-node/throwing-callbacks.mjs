// An exception in a callback is uncaught, and is never passed back to that callback as the call's error.
import { execFile } from 'node:child_process';
import crypto from 'node:crypto';
import dns from 'node:dns';
import fs from 'node:fs';
import zlib from 'node:zlib';

const file = new URL('beside/greeting.txt', import.meta.url);
const CALLS = [
  [dns.lookup, 'localhost'],
  [dns.lookup, '127.0.0.1', { all: true }],
  [dns.lookupService, '127.0.0.1', 80],
  [fs.readFile, file],
  [fs.stat, file],
  [fs.realpath, file],
  [fs.readdir, new URL('.', file)],
  [crypto.randomBytes, 1],
  [crypto.randomInt, 2],
  [crypto.randomFill, Buffer.alloc(1)],
  [crypto.pbkdf2, 'a', 'b', 1, 1, 'sha256'],
  [crypto.scrypt, 'a', 'b', 1, { cost: 2 }],
  [crypto.hkdf, 'sha256', 'a', 'b', 'c', 1],
  [crypto.generateKeyPair, 'ed25519', {}],
  [zlib.gzip, 'a'],
  [execFile, process.execPath, ['-e', '0']],
];

for (const [at, [call, ...args]] of CALLS.entries()) {
  const { message } = await new Promise((resolve) => {
    process.once('uncaughtException', resolve);
    call(...args, (error) => {
      console.log(at, 'called with', error?.message);
      throw new Error(`bug ${at}`);
    });
  });
  console.log('uncaught', message);
}
