import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import { orderOf, pointOf } from './curves.ts';
import { OCTETS, SEQUENCE, element, elementAt, elementsIn, integer } from './der.ts';
import { bytesFor, numberIn, power, randomBelow, randomPrime } from './numbers.ts';
import { rsaKey } from './rsa.ts';
import { seededBytes } from './seeded-bytes.ts';

/** Key generation options, with Node's names. */
export interface KeyOptions {
  readonly modulusLength?: number;
  readonly publicExponent?: number;
  readonly divisorLength?: number;
  readonly primeLength?: number;
  readonly prime?: Uint8Array;
  readonly group?: string;
  readonly generator?: number;
  readonly namedCurve?: string;
}

/** A public key and its private key. */
export interface KeyPair<K = KeyObject> {
  readonly publicKey: K;
  readonly privateKey: K;
}

const realPair = crypto.generateKeyPairSync as (type: string, options?: object) => KeyPair;

/** Modulus length of the template for longer keys, which is quick to generate. */
const EXAMPLE_BITS = 1024;
const USUAL_EXPONENT = 0x10001;
const USUAL_DIVISOR_BITS = 224;

/**
 * A seeded key pair, as from `crypto.generateKeyPairSync`. Node validates the options and generates a template, whose
 * numbers are then replaced.
 */
export function newKeyPair(type: string, options?: KeyOptions): KeyPair {
  const { modulusLength, primeLength } = options ?? {};
  if (type === 'dsa' && typeof modulusLength === 'number') return pairOf(dsaKey(modulusLength, options));
  if (type === 'dh' && typeof primeLength === 'number') {
    const prime = randomPrime(program().kernel.random, primeLength, { kind: 'safe' });
    const { generator = 2 } = options ?? {};
    return newKeyPair(type, { generator, prime: bytesFor(prime, Math.ceil(primeLength / 8)) });
  }
  const isLong = typeof modulusLength === 'number' && modulusLength > EXAMPLE_BITS;
  const example = realPair(type, isLong ? { ...options, modulusLength: EXAMPLE_BITS } : options);
  const der = example.privateKey.export({ type: 'pkcs8', format: 'der' });
  const algorithm = elementAt(der, 0, 1).whole;
  const key = elementAt(der, 0, 2).content;
  if (type.startsWith('rsa')) {
    const own = rsaKey(modulusLength ?? 0, options?.publicExponent ?? USUAL_EXPONENT);
    return pairOf(wrapped(algorithm, own.export({ type: 'pkcs1', format: 'der' })));
  }
  if (type === 'dh') {
    const prime = numberIn(elementAt(algorithm, 0, 1, 0).content);
    return pairOf(wrapped(algorithm, integer(randomBelow(program().kernel.random, prime >> 1n))));
  }
  if (type === 'ec') changeCurveKey(key, example.privateKey.asymmetricKeyDetails?.namedCurve ?? '');
  else {
    const { content } = elementAt(key, 0);
    content.set(seededBytes(content.length));
  }
  return pairOf(der);
}

/** The key pair for a private key in PKCS #8. */
function pairOf(der: Buffer): KeyPair {
  const privateKey = crypto.createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  return { privateKey, publicKey: crypto.createPublicKey(privateKey) };
}

function wrapped(algorithm: Buffer, key: Buffer): Buffer {
  return element(SEQUENCE, integer(0n), algorithm, element(OCTETS, key));
}

/** Overwrites the private scalar and the public point in the DER of an EC key. */
function changeCurveKey(key: Buffer, namedCurve: string): void {
  const number = randomBelow(program().kernel.random, orderOf(namedCurve));
  const { content } = elementAt(key, 0, 1);
  content.set(bytesFor(number, content.length));
  const last = elementsIn(elementAt(key, 0).content).at(-1);
  // The first byte of a BIT STRING is its count of unused bits.
  if (last !== undefined) elementAt(last.content, 0).content.set(pointOf(namedCurve, number), 1);
}

const DSA = Buffer.from('06072a8648ce380401', 'hex');

function dsaKey(bits: number, { divisorLength = USUAL_DIVISOR_BITS }: KeyOptions = {}): Buffer {
  const { random } = program().kernel;
  const divisor = randomPrime(random, divisorLength);
  const prime = randomPrime(random, bits, { factor: 2n * divisor });
  const generator = power(2n, (prime - 1n) / divisor, prime);
  const parameters = element(SEQUENCE, integer(prime), integer(divisor), integer(generator));
  return wrapped(element(SEQUENCE, DSA, parameters), integer(randomBelow(random, divisor)));
}
