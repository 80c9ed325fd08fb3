import crypto from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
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
  [
    'the files of a form',
    true,
    `const form = new FormData();
     form.set('a', new Blob(['a']));
     const files = [form.get('a'), new (require('buffer').File)([], 'b'), new (form.get('a').constructor)([], 'c')];
     new Response(form).formData().then((read) => console.log([...files, read.get('a')]))`,
  ],
  ['an inspected event', true, "console.log(new Event('a'), new CustomEvent('b'))"],
  [
    'the class of a signal',
    true,
    'AbortSignal.abort().constructor.timeout(500).onabort = () => console.log(Date.now()); setTimeout(() => {}, 600)',
  ],
  [
    'an imported histogram',
    true,
    `const { createHistogram, importHistogram } = require('perf_hooks');
     const histogram = importHistogram(createHistogram().export());
     histogram.recordDelta();
     setTimeout(() => console.log(histogram.recordDelta(), histogram.max), 100)`,
  ],
  [
    'a key that is exported with a passphrase',
    true,
    `const { privateKey } = require('crypto').generateKeyPairSync('ec', { namedCurve: 'P-256' });
     for (const type of ['pkcs8', 'sec1'])
       console.log(privateKey.export({ type, format: 'pem', cipher: 'aes-128-cbc', passphrase: 'a' }))`,
  ],
  [
    'each kind of vm context',
    true,
    `const vm = require('vm');
     for (const given of [vm.constants.DONT_CONTEXTIFY, Object.freeze({}), new Proxy({}, {}), Object.create(null)])
       console.log(vm.runInNewContext('[Date.now(), Math.random(), Temporal.Now.instant()].join()', given))`,
  ],
  [
    'a hybrid key',
    true,
    `crypto.subtle.generateKey('MLKEM768-X25519', true, ['decapsulateBits'])
       .then(({ publicKey }) => crypto.subtle.exportKey('jwk', publicKey)).then(({ pub }) => console.log(pub))`,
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

it("keeps the host's colours out of an assertion's message", async () => {
  vi.stubEnv('FORCE_COLOR', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const code =
    "try { require('assert').deepStrictEqual([1], [2]) } catch (error) { console.log(JSON.stringify(error.message)) }";
  expect(await logsOfCode(code)).toEqual([expect.stringContaining('+ actual - expected')]);
  expect(process.env['FORCE_COLOR']).toBe('1');
});

it.runIf('encapsulate' in crypto)(
  'refuses a signature whose randomness cannot follow from the seed',
  async () => {
    const code =
      "const { sign, generateKeyPairSync } = require('crypto'); sign(null, Buffer.alloc(1), generateKeyPairSync('ml-dsa-44').privateKey)";
    await expect(logsOfCode(code)).rejects.toThrow('a signature with ml-dsa-44, which is not simulated');
  },
);
