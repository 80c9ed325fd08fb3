/** A header field. Sensitive ones are never indexed. */
export interface Field {
  readonly name: string;
  readonly value: string;
  readonly isSensitive: boolean;
}

/** The first byte of a literal field without indexing (RFC 7541, 6.2). */
const LITERAL = 0x00;
const NEVER_INDEXED = 0x10;
/** The smallest string length that HPACK encodes in more than one byte. */
const LONG = 0x7f;

function encodeString(text: string): Buffer {
  const bytes = Buffer.from(text, 'latin1');
  if (bytes.length < LONG) return Buffer.concat([Buffer.from([bytes.length]), bytes]);
  const length = [LONG];
  let left = bytes.length - LONG;
  for (; left > 0x7f; left >>>= 7) length.push((left & 0x7f) | 0x80);
  length.push(left);
  return Buffer.concat([Buffer.from(length), bytes]);
}

/** Encodes headers as HPACK literals, without compression: no dynamic table is needed, and traces stay readable. */
export function encodeFields(fields: readonly Field[]): Buffer {
  return Buffer.concat(
    fields.flatMap(({ name, value, isSensitive }) => [
      Buffer.from([isSensitive ? NEVER_INDEXED : LITERAL]),
      encodeString(name),
      encodeString(value),
    ]),
  );
}

/** Decodes a header block. Null if it is compressed, which no simulated peer does. */
export function decodeFields(block: Buffer): readonly Field[] | null {
  const fields: Field[] = [];
  let at = 0;
  const text = (): string => {
    let length = block[at] ?? 0;
    at += 1;
    for (let shift = 0, isLong = length === LONG; isLong; shift += 7) {
      const byte = block[at] ?? 0;
      at += 1;
      length += (byte & 0x7f) * 2 ** shift;
      isLong = byte > 0x7f;
    }
    at += length;
    return block.toString('latin1', at - length, at);
  };
  while (at < block.length) {
    const form = block[at];
    if (form !== LITERAL && form !== NEVER_INDEXED) return null;
    at += 1;
    fields.push({ name: text(), value: text(), isSensitive: form === NEVER_INDEXED });
  }
  return at === block.length ? fields : null;
}
