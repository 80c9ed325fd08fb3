/** The number of UTF-16 bytes that are converted at a time. It must be even. */
const PIECE_BYTES = 1 << 20;

/**
 * The bytes of a text in UTF-8 without a byte order mark, whichever Unicode encoding the file has: Windows calls UTF-16
 * "Unicode". Without a mark, the zeros beside the first two characters show the encoding (YAML 1.2, section 5.2).
 */
export function utf8Of(bytes: Buffer): Buffer {
  const [first = 0, second = 0, third = 0, fourth = 0] = bytes;
  if (first === 0xef && second === 0xbb && third === 0xbf) return bytes.subarray(3);
  if (first === 0xff && second === 0xfe) return fromUtf16(bytes.subarray(2), 'utf-16le');
  if (first === 0xfe && second === 0xff) return fromUtf16(bytes.subarray(2), 'utf-16be');
  if (first > 0 && second === 0 && third > 0 && fourth === 0) return fromUtf16(bytes, 'utf-16le');
  if (first === 0 && second > 0 && third === 0 && fourth > 0) return fromUtf16(bytes, 'utf-16be');
  return bytes;
}

function fromUtf16(bytes: Buffer, encoding: 'utf-16le' | 'utf-16be'): Buffer {
  const decoder = new TextDecoder(encoding, { ignoreBOM: true });
  const pieces: Buffer[] = [];
  for (let start = 0; start < bytes.length; start += PIECE_BYTES) {
    pieces.push(Buffer.from(decoder.decode(bytes.subarray(start, start + PIECE_BYTES), { stream: true })));
  }
  pieces.push(Buffer.from(decoder.decode()));
  return Buffer.concat(pieces);
}
