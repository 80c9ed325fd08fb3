// The errors, and their order, for invalid arguments to the callback functions of `node:crypto` and `node:zlib`.
import crypto from 'node:crypto';
import zlib from 'node:zlib';
import { printOutcomes } from './outcomes.lib.mjs';

const done = () => {};
const key = { publicExponent: 3, modulusLength: 512 };
printOutcomes({
  'scrypt of nothing': () => crypto.scrypt(),
  'scrypt, no function': () => crypto.scrypt('word', 'salt', 8, {}, 'done'),
  'pbkdf2, no digest': () => crypto.pbkdf2('word', 'salt', 1, 8),
  'pbkdf2, no function': () => crypto.pbkdf2('word', 'salt', 1, 8, 'sha1', 7),
  'hkdf, no function': () => crypto.hkdf('sha1', 'key', 'salt', '', 8),
  'a key, no function': () => crypto.generateKey('hmac', { length: 64 }, null),
  'a pair, no options': () => crypto.generateKeyPair('rsa', null, done),
  'a pair, no function': () => crypto.generateKeyPair('rsa', key, {}),
  'a prime, no function': () => crypto.generatePrime(16, {}, 'done'),
  'a signature, no function': () => crypto.sign('sha1', Buffer.from('text'), 'key', 'done'),
  'half a byte more': () => crypto.randomBytes(2.5).length,
  'no number of bytes': () => crypto.randomBytes(Number.NaN),
  'bytes as text': () => crypto.randomBytes('4'),
  'fill, no function': () => crypto.randomFill(Buffer.alloc(4), 0, 4, {}),
  'a function as the least': () => crypto.randomInt(done, 4),
  'nothing as the most': () => crypto.randomInt(1, undefined),
  'a short prime': () => crypto.createDiffieHellman(16),
  'a short prime for a pair': () => crypto.generateKeyPairSync('dh', { primeLength: 16 }),
  'a group': () => crypto.getDiffieHellman('modp14'),
  'its keys': () => 'setPrivateKey' in crypto.getDiffieHellman('modp14'),
  'compress, no function': () => zlib.gzip('text'),
  'compress a number': () => zlib.deflate(4, done),
});
