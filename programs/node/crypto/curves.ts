import crypto from 'node:crypto';
import { elementAt } from './der.ts';
import { bitsOf, bytesFor, numberIn } from './numbers.ts';

const orders = new Map<string, bigint>();

/** How many points an elliptic curve has that keys can be. */
export function orderOf(namedCurve: string): bigint {
  const known = orders.get(namedCurve);
  if (known !== undefined) return known;
  // A key that names no curve describes it.
  const { publicKey } = crypto.generateKeyPairSync('ec', {
    namedCurve,
    paramEncoding: 'explicit',
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'sec1', format: 'der' },
  });
  const order = numberIn(elementAt(publicKey, 0, 0, 1, 4).content);
  orders.set(namedCurve, order);
  return order;
}

/** The public key that belongs to a private one: a point of the curve, uncompressed. */
export function pointOf(namedCurve: string, key: bigint): Buffer {
  const curve = crypto.createECDH(namedCurve);
  curve.setPrivateKey(bytesFor(key, Math.ceil(bitsOf(orderOf(namedCurve)) / 8)));
  return curve.getPublicKey();
}
