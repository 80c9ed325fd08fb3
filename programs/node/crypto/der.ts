/** What DER is made of: a kind, and a content, which may have such elements itself. */
export interface Element {
  readonly tag: number;
  /** A part of the whole: what is written to it changes that. */
  readonly content: Buffer;
  readonly whole: Buffer;
}

const INTEGER = 0x02;
/** The kind of an element with bytes, */
export const OCTETS = 0x04;
/** and of one with other elements. */
export const SEQUENCE = 0x30;

const LONG = 0x80;

/** The elements that follow each other in these bytes. */
export function elementsIn(der: Buffer): readonly Element[] {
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

/** The element at a place: each number stands for one among those of the element before. */
export function elementAt(der: Buffer, ...path: readonly number[]): Element {
  let content = der;
  let found: Element | undefined;
  for (const at of path) {
    found = elementsIn(content)[at];
    if (found === undefined) break;
    ({ content } = found);
  }
  if (found === undefined) throw new TypeError('this key is not as expected');
  return found;
}

/** An element with these parts. */
export function element(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < LONG ? [length] : [...Buffer.from(length.toString(16).padStart(6, '0'), 'hex')];
  while (size.length > 1 && size[0] === 0) size.shift();
  return Buffer.concat([
    Buffer.from([tag, ...(length < LONG ? [] : [LONG + size.length]), ...size]),
    content,
  ]);
}

/** A number that is not negative, as an element. */
export function integer(value: bigint): Buffer {
  const digits = value.toString(16);
  const bytes = Buffer.from(digits.padStart(digits.length + (digits.length % 2), '0'), 'hex');
  // The first bit would be taken for a sign.
  return element(INTEGER, ...((bytes[0] ?? 0) >= LONG ? [Buffer.alloc(1)] : []), bytes);
}
