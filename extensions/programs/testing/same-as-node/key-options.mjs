// The options of keys, primes, signatures and random numbers. OpenSSL verifies or decrypts each seeded result.
import crypto from 'node:crypto';
import { promisify } from 'node:util';
import { resultOf } from './outcomes.lib.mjs';
import { callbackOf, noop, printTable } from './tables.lib.mjs';

const { constants, subtle, webcrypto } = crypto;
const data = Buffer.from('data');
const BOTH = [false, true];

await printTable('bytes', (size) => crypto.randomBytes(size).length, [0, 1.5, '1', NaN, 2 ** 31]);
await printTable(
  'fill',
  (range) =>
    [...crypto.randomFillSync(new BigUint64Array(5).subarray(1), ...range)].map((each) => each > 0xffffn),
  [[], [1], [1, 2], [4], [1, 4]],
);
await printTable(
  'fill later',
  async (range) => {
    const [error, filled] = await callbackOf((done) =>
      crypto.randomFill(new ArrayBuffer(24), ...range, done),
    );
    return [error, [...new BigUint64Array(filled)].map(Boolean)];
  },
  [
    [0, 24],
    [8, 8],
  ],
);
await printTable('no callback', (name) => crypto[name](1), ['randomFill', 'hkdf', 'generateKey']);
await printTable(
  'integer',
  (given) => new Set(Array.from({ length: 20 }, () => crypto.randomInt(...given))),
  [[1], [5, 6], [-3, -2], [0], [1.5], [2, 2], [1, 2, 3]],
);
await printTable('integer later', (given) => callbackOf((done) => crypto.randomInt(...given, done)), [
  [1],
  [5, 6],
]);
await printTable(
  'uuid',
  (options) => /^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$/.test(crypto.randomUUID(options)),
  [undefined, {}, 1],
);
await printTable('receiver', () => webcrypto.randomUUID.call({}));
await printTable('subtle receiver', () => subtle.digest.call({}, 'SHA-1', data));
await printTable('subtle arguments', () => subtle.generateKey('Ed25519', true));
console.log(
  crypto.setFips(false),
  ['argon2', 'argon2Sync', 'encapsulate', 'decapsulate'].map((name) => name in crypto),
);
console.log(
  await callbackOf((done) => crypto.checkPrime(7n, done)),
  await callbackOf((done) => crypto.pbkdf2('a', 'b', 1, 2, 'sha1', done)),
);
for (const [owner, name] of [
  [webcrypto, 'randomUUID'],
  [subtle, 'digest'],
  [crypto.createSign('sha1'), 'update'],
  [crypto.createSign('sha1'), 'sign'],
])
  console.log(
    name,
    Reflect.set(owner, name, owner[name]),
    Reflect.defineProperty(owner, name, { configurable: true }),
  );

await printTable(
  'prime',
  (bits, options) => {
    const prime = crypto.generatePrimeSync(bits, { ...options, bigint: true });
    return [
      prime.toString(2).length,
      crypto.checkPrimeSync(prime),
      options.safe && crypto.checkPrimeSync(prime / 2n),
      options.add && prime % 4n,
    ];
  },
  [41],
  [
    {},
    { safe: true },
    { add: 4n },
    { add: 4n, safe: true },
    { add: Buffer.from([4]), rem: Uint8Array.of(3).buffer },
    { safe: 1 },
    { add: 2n ** 50n },
  ],
);
await printTable('prime size', (bits) => crypto.generatePrimeSync(bits).byteLength, [
  0,
  2,
  3,
  8,
  33,
  40.5,
  2 ** 31,
]);

const pairs = {
  rsa: crypto.generateKeyPairSync('rsa', { modulusLength: 769, publicExponent: 3 }),
  pss: crypto.generateKeyPairSync('rsa-pss', {
    modulusLength: 768,
    hashAlgorithm: 'sha256',
    mgf1HashAlgorithm: 'sha1',
    saltLength: 8,
  }),
  dsa: crypto.generateKeyPairSync('dsa', { modulusLength: 1024, divisorLength: 160 }),
  ec: crypto.generateKeyPairSync('ec', { namedCurve: 'P-224' }),
};
await printTable('details', (name) => pairs[name].publicKey.asymmetricKeyDetails, Object.keys(pairs));
const { d, p, q, dp, dq, qi } = Object.fromEntries(
  Object.entries(pairs.rsa.privateKey.export({ format: 'jwk' })).map(([name, text]) => [
    name,
    BigInt(`0x${Buffer.from(text, 'base64url').toString('hex')}`),
  ]),
);
// OpenSSL hides wrong CRT parameters by falling back to the private exponent.
console.log(
  (3n * d) % (p - 1n),
  (3n * d) % (q - 1n),
  (3n * dp) % (p - 1n),
  (3n * dq) % (q - 1n),
  (qi * q) % p,
);
await printTable('invalid length', (modulusLength) => crypto.generateKeyPairSync('rsa', { modulusLength }), [
  '2048',
  2048.5,
  2 ** 32,
]);
await printTable('invalid group', (options) => crypto.generateKeyPairSync('dh', options), [
  undefined,
  {},
  { primeLength: 512.5 },
  { primeLength: 2 ** 31 },
  ...[{ group: 'modp1' }, { prime: data }, { generator: -1 }].map((more) => ({ primeLength: 512, ...more })),
]);
await printTable('failed generation', () =>
  callbackOf((done) => crypto.generateKeyPair('rsa', { modulusLength: 8 }, (error) => done(error.name))),
);
await printTable('rejected generation', () =>
  promisify(crypto.generateKeyPair)('rsa', { modulusLength: 8 }).catch(({ name }) => name),
);

function signTwice(name, hash, options) {
  const { privateKey, publicKey } = pairs[name];
  const key = { key: privateKey, ...options };
  const signatures = [
    crypto.sign(hash, data, key, undefined),
    crypto.createSign(hash).update('64617461', 'hex').sign(key, 'buffer'),
  ];
  return [
    signatures[0].equals(signatures[1]),
    signatures.map((each) => crypto.verify(hash, data, { ...key, key: publicKey }, each)),
  ];
}
await printTable('sign', signTwice, ['dsa', 'ec'], ['sha1', 'sha256'], [{}, { dsaEncoding: 'ieee-p1363' }]);
console.log(
  crypto.verify(
    'sha1',
    data,
    pairs.dsa.publicKey,
    crypto.createSign('DSS1').update(data).sign(pairs.dsa.privateKey),
  ),
);
await printTable('ArrayBuffer', () =>
  crypto.verify(
    null,
    data,
    pairs.ec.publicKey,
    crypto.sign(null, new Uint8Array(data).buffer, pairs.ec.privateKey),
  ),
);
await printTable('sign', signTwice, ['rsa', 'pss'], ['sha256'], [{}]);
await printTable(
  'salt',
  (saltLength) => {
    const options = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength };
    const signature = crypto.sign('sha256', data, { ...options, key: pairs.rsa.privateKey });
    return [0, 9, 32, 62].filter((length) =>
      crypto.verify('sha256', data, { ...options, saltLength: length, key: pairs.rsa.publicKey }, signature),
    );
  },
  [undefined, -2, -1, 0, 9],
);
const [, signature] = await callbackOf((done) =>
  crypto.sign(null, data, pairs.ec.privateKey.export({ type: 'sec1', format: 'pem' }), done),
);
console.log(await callbackOf((done) => crypto.verify(null, data, pairs.ec.publicKey, signature, done)));

await printTable(
  'encrypt',
  (kind, message, options) =>
    crypto.privateDecrypt(
      { key: pairs.rsa.privateKey, ...options },
      crypto.publicEncrypt({ key: pairs.rsa[kind], ...options }, message),
    ),
  ['publicKey', 'privateKey'],
  ['6162', Uint8Array.of(1).buffer],
  [{}, { oaepLabel: data, encoding: 'hex' }],
);
const rawBlockOf = (padding, message) =>
  crypto.privateDecrypt(
    { key: pairs.rsa.privateKey, padding: constants.RSA_NO_PADDING },
    crypto.publicEncrypt({ key: pairs.rsa.publicKey, padding }, message),
  );
const blocks = Array.from({ length: 20 }, () => rawBlockOf(constants.RSA_PKCS1_PADDING, data));
console.log(
  new Set(blocks.map((block) => [block[1], block.subarray(block.indexOf(0, 1) + 1)].join())),
  blocks[0].equals(blocks[1]),
);
console.log(rawBlockOf(constants.RSA_NO_PADDING, Buffer.alloc(97).fill(7, 1)));

await printTable(
  'export',
  (type, format, cipher) => {
    const encoding = { type, format, ...(cipher && { cipher, passphrase: 'secret' }) };
    const { publicKey, privateKey: key } = crypto.generateKeyPairSync('ec', {
      namedCurve: 'P-256',
      publicKeyEncoding: { format: 'jwk' },
      privateKeyEncoding: encoding,
    });
    const layout = format === 'pem' && key.replace(/,[\dA-F]+$|^[\w+/=]+$/gm, ({ length }) => length);
    return [
      layout,
      crypto.createPrivateKey({ key, ...encoding }).export({ format: 'jwk' }).x === publicKey.x,
    ];
  },
  ['pkcs8', 'sec1'],
  ['pem', 'der'],
  [undefined, 'aes-192-cbc'],
);

await printTable(
  'no cipher',
  () =>
    typeof crypto.generateKeyPairSync('ed25519', {
      privateKeyEncoding: { type: 'pkcs8', format: 'pem', cipher: null },
    }).privateKey,
);

const group = crypto.getDiffieHellman('modp1');
const exchange = crypto.createDiffieHellman(group.getPrime());
exchange.setPrivateKey(data);
console.log(
  exchange.generateKeys('hex'),
  group.generateKeys().equals(group.generateKeys()),
  group.setPrivateKey,
);
await printTable('exchange size', (bits) => resultOf(() => crypto.createDiffieHellman(bits)), [1, 512.5]);
const [ann, bob] = BOTH.map(() => crypto.generateKeyPairSync('dh', { group: 'modp5' }));
console.log(
  crypto
    .diffieHellman({ ...ann, publicKey: bob.publicKey })
    .equals(crypto.diffieHellman({ ...bob, publicKey: ann.publicKey })),
);

// Web Crypto.
const rsa = { modulusLength: 768, publicExponent: Uint8Array.of(1, 0, 1), hash: 'SHA-1' };
const describe = ({ algorithm, usages, extractable }) => [
  Object.entries(algorithm).sort(),
  usages.toSorted(),
  extractable,
];
await printTable(
  'web signature',
  async (algorithm) => {
    const keys = await subtle.generateKey(algorithm, false, ['sign', 'verify']);
    const { privateKey = keys, publicKey = keys } = keys;
    const signed = await subtle.sign(algorithm, privateKey, new Uint8Array(data).buffer);
    return [
      describe(privateKey),
      describe(publicKey),
      await subtle.verify(algorithm, publicKey, signed, data),
    ];
  },
  [
    { ...rsa, name: 'RSA-PSS', saltLength: 9, modulusLength: 1032 },
    { ...rsa, name: 'RSASSA-PKCS1-v1_5' },
    { name: 'ECDSA', namedCurve: 'P-256', hash: { name: 'SHA-1' } },
    { name: 'HMAC', hash: 'SHA-1' },
    { name: 'Ed25519', namedCurve: null },
  ],
);
const secret = await subtle.importKey('raw', data, { name: 'HMAC', hash: 'SHA-1' }, true, ['sign']);
await printTable(
  'web encryption',
  async (algorithm) => {
    const keys = await subtle.generateKey(algorithm, true, ['encrypt', 'decrypt', 'wrapKey']);
    const { privateKey = keys, publicKey = keys } = keys;
    const encrypted = [
      subtle.encrypt(algorithm, publicKey, data),
      ...['raw', 'jwk'].map((format) => subtle.wrapKey(format, secret, publicKey, algorithm)),
    ];
    return Promise.all(
      encrypted.map(async (each) =>
        String(Buffer.from(await subtle.decrypt(algorithm, privateKey, await each))),
      ),
    );
  },
  [
    { ...rsa, name: 'RSA-OAEP', modulusLength: 1024, label: data },
    { name: 'AES-CBC', length: 128, iv: new Uint8Array(16) },
  ],
);

// An operation copies its arguments when it is called.
const aes = await subtle.importKey('raw', new Uint8Array(16), 'AES-CBC', false, ['encrypt']);
const changed = new Uint8Array(16);
const results = [
  subtle.digest('SHA-1', data).then(noop),
  subtle.digest('SHA-1', changed.buffer),
  subtle.encrypt({ name: 'AES-CBC', iv: changed }, aes, changed),
];
changed.fill(1);
console.log(await Promise.all(results));
