import crypto from 'node:crypto';
import { elementAt } from './der.ts';
import { bitLength, bigIntToBytes, bytesToBigInt } from './numbers.ts';

const orders = new Map<string, bigint>();

/** The order of an elliptic curve's base point. */
export function orderOf(namedCurve: string): bigint {
  const known = orders.get(namedCurve);
  if (known !== undefined) return known;
  // A key with explicit parameters contains the order.
  const { publicKey } = crypto.generateKeyPairSync('ec', {
    namedCurve,
    paramEncoding: 'explicit',
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'sec1', format: 'der' },
  });
  const order = bytesToBigInt(elementAt(publicKey, 0, 0, 1, 4).content);
  orders.set(namedCurve, order);
  return order;
}

/** The public key for a private key: an uncompressed curve point. */
export function pointOf(namedCurve: string, key: bigint): Buffer {
  const curve = crypto.createECDH(namedCurve);
  curve.setPrivateKey(bigIntToBytes(key, Math.ceil(bitLength(orderOf(namedCurve)) / 8)));
  return curve.getPublicKey();
}
