import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import { orderOf, pointOf } from './curves.ts';
import { OCTET_STRING, SEQUENCE, encodeElement, elementAt, parseElements, encodeInteger } from './der.ts';
import { bigIntToBytes, bytesToBigInt, modPow, randomBelow, randomPrime } from './numbers.ts';
import { rsaKey } from './rsa.ts';
import { seededBytes } from './seeded-bytes.ts';
import { unsupported } from '../unsupported/unsupported.ts';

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

/**
 * The modulus length, in bits, of the short template key that Node generates in place of a longer one, which
 * would be slow.
 */
const TEMPLATE_BITS = 1024;
const DEFAULT_EXPONENT = 0x10001;
const DEFAULT_DIVISOR_BITS = 224;

/**
 * Generates a key pair from the run's seed, with the arguments of `crypto.generateKeyPairSync`. Node's own
 * function validates the options and generates a throwaway key, whose random numbers are then replaced with
 * seeded ones.
 */
export function newKeyPair(type: string, options?: KeyOptions): KeyPair {
  // Such a private key contains a hash of its own random bytes, so those cannot be replaced.
  if (/^slh-dsa/.test(type))
    unsupported(`a new key of the type ${type}`, 'Read the key from a file.', newKeyPair);
  const { modulusLength, primeLength } = options ?? {};
  if (type === 'dsa' && typeof modulusLength === 'number') return pairOf(dsaKey(modulusLength, options));
  if (type === 'dh' && typeof primeLength === 'number') {
    const prime = randomPrime(program().kernel.random, primeLength, { kind: 'safe' });
    const { generator = 2 } = options ?? {};
    return newKeyPair(type, { generator, prime: bigIntToBytes(prime, Math.ceil(primeLength / 8)) });
  }
  const isLong = typeof modulusLength === 'number' && modulusLength > TEMPLATE_BITS;
  const template = realPair(type, isLong ? { ...options, modulusLength: TEMPLATE_BITS } : options);
  const der = template.privateKey.export({ type: 'pkcs8', format: 'der' });
  const algorithm = elementAt(der, 0, 1).whole;
  const key = elementAt(der, 0, 2).content;
  if (type.startsWith('rsa')) {
    const own = rsaKey(modulusLength ?? 0, options?.publicExponent ?? DEFAULT_EXPONENT);
    return pairOf(encodePkcs8(algorithm, own.export({ type: 'pkcs1', format: 'der' })));
  }
  if (type === 'dh') {
    const prime = bytesToBigInt(elementAt(algorithm, 0, 1, 0).content);
    return pairOf(encodePkcs8(algorithm, encodeInteger(randomBelow(program().kernel.random, prime >> 1n))));
  }
  if (type === 'ec') changeCurveKey(key, template.privateKey.asymmetricKeyDetails?.namedCurve ?? '');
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

function encodePkcs8(algorithm: Buffer, key: Buffer): Buffer {
  return encodeElement(SEQUENCE, encodeInteger(0n), algorithm, encodeElement(OCTET_STRING, key));
}

/** Overwrites the private scalar and the public point in the DER of an EC key. */
function changeCurveKey(key: Buffer, namedCurve: string): void {
  const number = randomBelow(program().kernel.random, orderOf(namedCurve));
  const { content } = elementAt(key, 0, 1);
  content.set(bigIntToBytes(number, content.length));
  const last = parseElements(elementAt(key, 0).content).at(-1);
  // The first byte of a BIT STRING is its count of unused bits.
  if (last !== undefined) elementAt(last.content, 0).content.set(pointOf(namedCurve, number), 1);
}

const DSA = Buffer.from('06072a8648ce380401', 'hex');

function dsaKey(bits: number, { divisorLength = DEFAULT_DIVISOR_BITS }: KeyOptions = {}): Buffer {
  const { random } = program().kernel;
  const divisor = randomPrime(random, divisorLength);
  const prime = randomPrime(random, bits, { factor: 2n * divisor });
  const generator = modPow(2n, (prime - 1n) / divisor, prime);
  const parameters = encodeElement(
    SEQUENCE,
    encodeInteger(prime),
    encodeInteger(divisor),
    encodeInteger(generator),
  );
  return encodePkcs8(encodeElement(SEQUENCE, DSA, parameters), encodeInteger(randomBelow(random, divisor)));
}
