/** The ASN.1 tags of the types used in certificates, in the Distinguished Encoding Rules (ITU-T X.690). */
const TAG = {
  boolean: 0x01,
  integer: 0x02,
  bits: 0x03,
  bytes: 0x04,
  object: 0x06,
  text: 0x0c,
  shortTime: 0x17,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const;

/** Encodes a DER value: its tag, its length, and the concatenated parts as its content. */
export function tagged(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  if (length < 0x80) return Buffer.concat([Buffer.from([tag, length]), content]);
  const digits = Buffer.from(length.toString(16).padStart(length > 0xff ? 4 : 2, '0'), 'hex');
  return Buffer.concat([Buffer.from([tag, 0x80 + digits.length]), digits, content]);
}

/** Encodes a DER SEQUENCE of these parts. */
export const sequence = (...parts: readonly Buffer[]): Buffer => tagged(TAG.sequence, ...parts);
/** Encodes a DER SET of these parts. */
export const set = (...parts: readonly Buffer[]): Buffer => tagged(TAG.set, ...parts);
/** Encodes a DER OCTET STRING. */
export const bytes = (content: Buffer): Buffer => tagged(TAG.bytes, content);
/** Encodes a DER UTF8String. */
export const text = (content: string): Buffer => tagged(TAG.text, Buffer.from(content));
/** The DER BOOLEAN value TRUE. FALSE is never encoded, because DER omits default values. */
export const TRUE = tagged(TAG.boolean, Buffer.from([0xff]));

/** Encodes a non-negative DER INTEGER from its big-endian bytes. */
export function integer(digits: Buffer): Buffer {
  // DER requires the shortest form: no leading zero byte, unless the value would otherwise be negative.
  const first = digits.findIndex((digit) => digit !== 0);
  const shortest = first < 0 ? Buffer.from([0]) : digits.subarray(first);
  return tagged(TAG.integer, Buffer.from((shortest[0] ?? 0) >= 0x80 ? [0] : []), shortest);
}

/** Encodes a DER BIT STRING of whole bytes. */
export const bits = (content: Buffer): Buffer => tagged(TAG.bits, Buffer.from([0]), content);

/** Encodes a DER OBJECT IDENTIFIER from its dotted form, such as `2.5.4.3`. */
export function object(path: string): Buffer {
  const [first = 0, second = 0, ...others] = path.split('.').map(Number);
  const parts = [40 * first + second, ...others].flatMap((part) => {
    const digits = [part % 128];
    for (let rest = Math.floor(part / 128); rest > 0; rest = Math.floor(rest / 128))
      digits.unshift(0x80 + (rest % 128));
    return digits;
  });
  return tagged(TAG.object, Buffer.from(parts));
}

/**
 * Encodes a certificate time, to the second: as UTCTime up to 2049, and as GeneralizedTime afterwards (RFC
 * 5280).
 */
export function time(date: Date): Buffer {
  const digits = `${date.toISOString().replace(/\D/g, '').slice(0, 14)}Z`;
  const isShort = date.getUTCFullYear() < 2050;
  return tagged(isShort ? TAG.shortTime : TAG.time, Buffer.from(isShort ? digits.slice(2) : digits));
}
