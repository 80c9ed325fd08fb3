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
