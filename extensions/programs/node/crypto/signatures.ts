import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import { orderOf, pointOf } from './curves.ts';
import { SEQUENCE, encodeElement, elementAt, encodeInteger } from './der.ts';
import { bitLength, bigIntToBytes, modInverse, bytesToBigInt, modPow, randomBelow } from './numbers.ts';
import { applyMgf1Mask, rawRsa } from './padding.ts';
import { seededBytes } from './seeded-bytes.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** Signature options. */
export interface SigningOptions {
  readonly padding?: number;
  readonly saltLength?: number;
  readonly dsaEncoding?: 'der' | 'ieee-p1363';
}

const { RSA_PKCS1_PSS_PADDING, RSA_PSS_SALTLEN_DIGEST } = crypto.constants;

/** Whether signatures with this key and padding are randomized. */
export function isRandomized({ asymmetricKeyType: type }: KeyObject, { padding }: SigningOptions): boolean {
  return type === 'ec' || type === 'dsa' || type === 'rsa-pss' || padding === RSA_PKCS1_PSS_PADDING;
}

/** A randomized signature whose nonce or salt comes from the seed. `hash` is the algorithm of `digest`. */
export function randomSignature(
  digest: Buffer,
  hash: string,
  key: KeyObject,
  options: SigningOptions,
): Buffer {
  if (key.asymmetricKeyType === 'ec') return ecdsaSignature(digest, key, options);
  return key.asymmetricKeyType === 'dsa'
    ? dsaSignature(digest, key, options)
    : pssSignature(digest, hash, key, options);
}

function ecdsaSignature(digest: Buffer, key: KeyObject, { dsaEncoding }: SigningOptions): Buffer {
  const { namedCurve = '' } = key.asymmetricKeyDetails ?? {};
  const order = orderOf(namedCurve);
  const secret = bytesToBigInt(elementAt(key.export({ type: 'sec1', format: 'der' }), 0, 1).content);
  const computeR = (number: bigint): bigint => {
    const point = pointOf(namedCurve, number);
    return bytesToBigInt(point.subarray(1, 1 + (point.length - 1) / 2)) % order;
  };
  return pairSignature(digest, order, secret, computeR, dsaEncoding);
}

function dsaSignature(digest: Buffer, key: KeyObject, { dsaEncoding }: SigningOptions): Buffer {
  const der = key.export({ type: 'pkcs8', format: 'der' });
  const parameter = (at: number): bigint => bytesToBigInt(elementAt(der, 0, 1, 1, at).content);
  const [prime, order, generator] = [parameter(0), parameter(1), parameter(2)];
  const secret = bytesToBigInt(elementAt(elementAt(der, 0, 2).content, 0).content);
  return pairSignature(
    digest,
    order,
    secret,
    (number) => modPow(generator, number, prime) % order,
    dsaEncoding,
  );
}

/** A DSA or ECDSA signature (r, s); `computeR` computes r from the nonce. */
function pairSignature(
  digest: Buffer,
  order: bigint,
  secret: bigint,
  computeR: (random: bigint) => bigint,
  encoding: SigningOptions['dsaEncoding'] = 'der',
): Buffer {
  const bits = bitLength(order);
  const signed = bytesToBigInt(digest) >> BigInt(Math.max(0, 8 * digest.length - bits));
  for (;;) {
    const random = randomBelow(program().kernel.random, order);
    const r = computeR(random);
    const s = (modInverse(random, order) * (signed + r * secret)) % order;
    if (r === 0n || s === 0n) continue;
    const size = Math.ceil(bits / 8);
    return encoding === 'der'
      ? encodeElement(SEQUENCE, encodeInteger(r), encodeInteger(s))
      : Buffer.concat([bigIntToBytes(r, size), bigIntToBytes(s, size)]);
  }
}

/** Creates an RSA-PSS signature with a seeded salt. */
function pssSignature(digest: Buffer, hash: string, key: KeyObject, options: SigningOptions): Buffer {
  const {
    modulusLength = 0,
    mgf1HashAlgorithm = hash,
    saltLength: minSaltLength,
  } = key.asymmetricKeyDetails ?? {};
  const bits = modulusLength - 1;
  const size = Math.ceil(bits / 8);
  const maxSaltLength = size - digest.length - 2;
  const { saltLength = minSaltLength ?? maxSaltLength } = options;
  const salt = seededBytes(
    saltLength === RSA_PSS_SALTLEN_DIGEST ? digest.length : saltLength < 0 ? maxSaltLength : saltLength,
  );
  const proof = crypto.createHash(hash).update(Buffer.alloc(8)).update(digest).update(salt).digest();
  const block = Buffer.concat([Buffer.alloc(maxSaltLength - salt.length), Buffer.from([1]), salt]);
  const hidden = applyMgf1Mask(block, proof, mgf1HashAlgorithm);
  hidden[0] = (hidden[0] ?? 0) & (0xff >> (8 * size - bits));
  return rawRsa(key, Buffer.concat([hidden, proof, Buffer.from([0xbc])]));
}

/** Matches the post-quantum signature schemes, whose randomness Node takes from the real machine. */
const POST_QUANTUM = /^(?:ml|slh)-dsa/i;

/** Ends the run if signatures with this algorithm cannot follow from the seed. */
export function expectSeededSignature(algorithm: string, callee: (...given: never[]) => unknown): void {
  if (POST_QUANTUM.test(algorithm))
    unsupported(`a signature with ${algorithm}`, 'Sign with Ed25519 in the simulation.', callee);
}
