import { AsyncLocalStorage } from 'node:async_hooks';
import { pbkdf2Sync, scryptSync } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';

const require = createRequire(import.meta.url);
const DATA = Buffer.from('lamp '.repeat(100));
const CHEAP = { memoryCost: 1024, timeCost: 2 };

/** Calls several addons, and returns results that must equal those in plain Node. */
export async function computed() {
  const [snappy, lz4, xxhash] = [require('snappy'), require('lz4-napi'), require('@node-rs/xxhash')];
  const salt = '$2b$04$abcdefghijklmnopqrstuu';
  const context = new AsyncLocalStorage();
  return {
    bcrypt: [require('bcrypt').hashSync('secret', salt), await require('bcrypt').hash('secret', salt)],
    bcryptError: await require('bcrypt').hash('secret', 'no salt').catch(String),
    callback: await new Promise((resolve) =>
      context.run('kept', () =>
        require('bcrypt').hash('secret', salt, (error, hash) =>
          resolve([typeof error, hash, context.getStore() ?? null]),
        ),
      ),
    ),
    argon2: await require('argon2').hash('secret', { ...CHEAP, salt: Buffer.alloc(16) }),
    rustArgon2: await require('@node-rs/argon2').hash('secret', { ...CHEAP, salt: Buffer.alloc(16) }),
    rustError: await require('@node-rs/argon2').verify('no hash', 'secret').catch(String),
    crc32: require('@node-rs/crc32').crc32(DATA),
    xxhash: [xxhash.xxh32(DATA), new xxhash.Xxh32().update(DATA).digest(), String(xxhash.xxh3.xxh64(DATA))],
    snappy: String(await snappy.uncompress(await snappy.compress(DATA))),
    lz4: String(await lz4.uncompress(await lz4.compress(DATA))),
    css: require('@css-inline/css-inline').inline('<style>p { color: red }</style><p>lamp</p>'),
    crypto: [
      scryptSync('secret', 'salt', 8, { N: 16 }).toString('hex'),
      pbkdf2Sync('secret', 'salt', 9, 8, 'sha1').toString('hex'),
    ],
  };
}

const square = (width, background) =>
  require('sharp')({ create: { width, height: width, channels: 3, background } }).png();

/** Reads and writes image files. */
export async function images() {
  const sharp = require('sharp');
  const [base, layer, out] = ['base.png', 'layer.png', 'lamp.webp'].map((name) => `${tmpdir()}/${name}`);
  writeFileSync(base, await square(16, 'red').toBuffer());
  await square(4, 'blue').toFile(layer);
  const info = await sharp(base)
    .resize(8)
    .composite([{ input: layer }])
    .toFile(out);
  const { format, width } = await sharp(out).metadata();
  const missing = await sharp('none.png').toBuffer().catch(String);
  return { info, format, width, missing, bytes: readFileSync(out, 'hex') };
}

/** Requests tiled output from sharp, which would write a folder of files and is not supported. */
export const tiles = () => square(4, 'red').tile().toFile('tiles.dzi');

/** Computes hashes with random salts concurrently, and returns them in order of completion. */
export async function salted() {
  const [bcrypt, argon2, rustBcrypt, rustArgon2] = [
    'bcrypt',
    'argon2',
    '@node-rs/bcrypt',
    '@node-rs/argon2',
  ].map(require);
  const hashers = [
    [() => bcrypt.hash('secret', 4), (hash, password) => bcrypt.compare(password, hash)],
    [() => argon2.hash('secret', CHEAP), argon2.verify],
    [() => rustBcrypt.hash('secret', { cost: 4 }), (hash, password) => rustBcrypt.verify(password, hash)],
    [
      async () => rustBcrypt.hash('secret', { salt: await rustBcrypt.genSalt({ cost: 4 }) }),
      (hash, password) => bcrypt.compare(password, hash),
    ],
    [() => rustArgon2.hash('secret', CHEAP), rustArgon2.verify],
    [() => rustArgon2.hashSync('secret', CHEAP), rustArgon2.verifySync],
  ];
  const start = Date.now();
  const results = [];
  await Promise.all(
    hashers.map(async ([hash, verify]) => {
      const made = await hash();
      const verdicts = [await verify(made, 'secret'), await verify(made, 'other')];
      results.push({ made, verdicts, elapsed: Date.now() - start });
    }),
  );
  return results;
}

/** Uses an addon that is not allowed by default. */
export function isValidUtf8() {
  return require('node-gyp-build')(require.resolve('utf-8-validate').replace(/\/index\.js$/, ''))(DATA);
}
