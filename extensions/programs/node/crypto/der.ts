/** A DER element: a tag, and content that may consist of further elements. */
export interface Element {
  readonly tag: number;
  /** The element's content, as a view into `whole`: writing to it changes the encoded element. */
  readonly content: Buffer;
  readonly whole: Buffer;
}

const INTEGER = 0x02;
/** The DER tag of an ASN.1 OCTET STRING. */
export const OCTET_STRING = 0x04;
/** The DER tag of an ASN.1 SEQUENCE. */
export const SEQUENCE = 0x30;

const LONG = 0x80;

/** Parses consecutive DER elements. */
export function parseElements(der: Buffer): readonly Element[] {
  const found: Element[] = [];
  let at = 0;
  while (at < der.length) {
    const first = der[at + 1] ?? 0;
    const more = first > LONG ? first - LONG : 0;
    const length = more === 0 ? first : der.readUIntBE(at + 2, more);
    const from = at + 2 + more;
    const to = from + length;
    found.push({ tag: der[at] ?? 0, content: der.subarray(from, to), whole: der.subarray(at, to) });
    at = to;
  }
  return found;
}

/** The nested element at `path`, a list of child indexes. */
export function elementAt(der: Buffer, ...path: readonly number[]): Element {
  let content = der;
  let found: Element | undefined;
  for (const at of path) {
    found = parseElements(content)[at];
    if (found === undefined) break;
    ({ content } = found);
  }
  if (found === undefined) throw new TypeError('this key is not as expected');
  return found;
}

/** Encodes a DER element. */
export function encodeElement(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < LONG ? [length] : [...Buffer.from(length.toString(16).padStart(6, '0'), 'hex')];
  while (size.length > 1 && size[0] === 0) size.shift();
  return Buffer.concat([
    Buffer.from([tag, ...(length < LONG ? [] : [LONG + size.length]), ...size]),
    content,
  ]);
}

/** Encodes a non-negative INTEGER. */
export function encodeInteger(value: bigint): Buffer {
  const digits = value.toString(16);
  const bytes = Buffer.from(digits.padStart(digits.length + (digits.length % 2), '0'), 'hex');
  // A leading 1 bit would be read as a sign.
  return encodeElement(INTEGER, ...((bytes[0] ?? 0) >= LONG ? [Buffer.alloc(1)] : []), bytes);
}
