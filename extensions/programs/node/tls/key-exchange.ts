/** The ephemeral key exchange, as `getEphemeralKeyInfo` describes it. */
export type KeyExchange =
  | { readonly type: 'ECDH'; readonly name: string; readonly size: number }
  | { readonly type: 'DH'; readonly size: number };

/** OpenSSL's default curves, with their key sizes. */
const SIZES: Readonly<Record<string, number>> = {
  X25519: 253,
  prime256v1: 256,
  X448: 448,
  secp521r1: 521,
  secp384r1: 384,
};
const DEFAULT_CURVES = Object.keys(SIZES);

/** The NIST aliases of the curves. */
const NIST_ALIASES: Readonly<Record<string, string>> = {
  'P-256': 'prime256v1',
  'P-384': 'secp384r1',
  'P-521': 'secp521r1',
};

/**
 * Parses a curve list such as `P-384:P-256` into OpenSSL's names, in order of preference. Returns null,
 * meaning all curves, for `auto`.
 */
export function parseCurveList(given: string): readonly string[] | null {
  return given === 'auto' ? null : given.split(':').map((name) => NIST_ALIASES[name] ?? name);
}

/**
 * Returns the key exchange on the curve that the server selects, or null if the two ends have no curve in
 * common.
 */
export function commonCurve(
  server: readonly string[] | null,
  client: readonly string[] | null,
): KeyExchange | null {
  const name = (server ?? client ?? DEFAULT_CURVES).find((each) => (client ?? [each]).includes(each));
  return name === undefined ? null : { type: 'ECDH', name, size: SIZES[name] ?? 0 };
}

/** The length, in bits, of the Diffie-Hellman prime for `dhparam: 'auto'`. */
const AUTO_PRIME_BITS = 2048;

/** Bits of the prime in `dhparam`, the first INTEGER of its DER SEQUENCE; 0 for none. */
export function bitsOfPrime(given: unknown): number {
  if (given === undefined || given === null) return 0;
  if (given === 'auto') return AUTO_PRIME_BITS;
  const pem = typeof given === 'string' ? given : Buffer.from(given as Uint8Array).toString('latin1');
  const [, content = ''] = /-----BEGIN DH PARAMETERS-----([^-]*)/.exec(pem) ?? [];
  const der = Buffer.from(content, 'base64');
  if (der.length === 0) return 0;
  const list = contentOf(der);
  const prime = contentOf(list);
  const first = prime.findIndex((byte) => byte !== 0);
  return (prime.length - first) * 8 - Math.clz32(prime[first] ?? 0) + 24;
}

/** The content of the first DER element, without tag and length. */
function contentOf(der: Buffer): Buffer {
  const length = der[1] ?? 0;
  if (length < 0x80) return der.subarray(2, 2 + length);
  const bytes = length - 0x80;
  return der.subarray(2 + bytes, 2 + bytes + der.readUIntBE(2, bytes));
}
