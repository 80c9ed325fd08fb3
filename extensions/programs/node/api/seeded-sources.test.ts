import crypto from 'node:crypto';
import { expect, it } from 'vitest';
import { logsOfCode } from '../testing/in-program.ts';

/** Code that logs what Node would take from the real clock or random generator, by whether this Node has the API. */
const SOURCES = [
  ['URL.createObjectURL', true, 'console.log(URL.createObjectURL(new Blob([])))'],
  [
    'recordDelta',
    true,
    `const histogram = require('perf_hooks').createHistogram();
     histogram.recordDelta();
     setTimeout(() => console.log(histogram.recordDelta(), histogram.max), 100)`,
  ],
  [
    'new Console',
    true,
    'const own = new console.Console(process.stdout); own.time(); setTimeout(own.timeEnd, 100)',
  ],
  ['randomUUIDv7', 'randomUUIDv7' in crypto, "console.log(require('crypto').randomUUIDv7())"],
  ['Temporal.Now', 'Temporal' in globalThis, 'console.log(String(Temporal.Now.instant()))'],
  [
    'post-quantum keys',
    'encapsulate' in crypto,
    `for (const type of ['ml-kem-512', 'ml-dsa-44'])
       console.log(require('crypto').generateKeyPairSync(type).publicKey.export({ type: 'spki', format: 'pem' }))`,
  ],
  [
    'the keys of newer Web Crypto algorithms',
    'encapsulate' in crypto,
    `for (const [name, usage] of [['ChaCha20-Poly1305', 'encrypt'], ['ML-KEM-768', 'decapsulateBits'], ['ML-DSA-44', 'sign']])
       crypto.subtle.generateKey(name, true, [usage])
         .then((key) => crypto.subtle.exportKey(key.publicKey ? 'raw-public' : 'raw-secret', key.publicKey ?? key))
         .then((bytes) => console.log(Buffer.from(bytes).toString('hex')))`,
  ],
  [
    "the key of WebSocket's handshake",
    'WebSocket' in globalThis,
    `require('net').createServer((socket) => socket.on('data', (data) => console.log(String(data))))
       .listen(80, () => new WebSocket('ws://localhost'))`,
  ],
  [
    'textStream',
    'textStream' in Blob.prototype,
    "Array.fromAsync(new Blob(['a', 'b']).textStream()).then((all) => console.log(all.join(''), Date.now()))",
  ],
] as const;

it.for(SOURCES)('gives the same result in each run for %s', async ([, exists, code], { skip }) => {
  skip(!exists);
  const first = await logsOfCode(code);
  expect(first).not.toEqual([]);
  expect(await logsOfCode(code)).toEqual(first);
});

it.runIf('encapsulate' in crypto)(
  'refuses a signature whose randomness cannot follow from the seed',
  async () => {
    const code =
      "const { sign, generateKeyPairSync } = require('crypto'); sign(null, Buffer.alloc(1), generateKeyPairSync('ml-dsa-44').privateKey)";
    await expect(logsOfCode(code)).rejects.toThrow('a signature with ml-dsa-44, which is not simulated');
  },
);
