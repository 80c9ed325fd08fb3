/**
 * The character code of the first digit in the base 85 alphabet. Base 85 encodes four bytes in five
 * characters, which is more compact than base64. The text goes into a script element, so `<` is replaced.
 */
const FIRST = '#'.charCodeAt(0);
const LESS = '<'.charCodeAt(0);
const INSTEAD_OF_LESS = '!'.charCodeAt(0);

/** Encodes bytes as base 85 text that contains no `<`. */
export function toBase85(bytes: Uint8Array): string {
  const groups = Math.ceil(bytes.length / 4);
  const padded = new Uint8Array(4 * groups);
  padded.set(bytes);
  const view = new DataView(padded.buffer);
  const text = new Uint8Array(5 * groups);
  for (let group = 0; group < groups; group += 1) {
    let rest = view.getUint32(4 * group);
    for (let at = 5 * group + 4; at >= 5 * group; at -= 1) {
      const code = FIRST + (rest % 85);
      text[at] = code === LESS ? INSTEAD_OF_LESS : code;
      rest = Math.floor(rest / 85);
    }
  }
  // Drop the characters that encode only padding.
  return new TextDecoder().decode(text.subarray(0, text.length - (padded.length - bytes.length)));
}

/** Decodes the text that `toBase85` has produced. */
export function fromBase85(text: string): Uint8Array<ArrayBuffer> {
  const groups = Math.ceil(text.length / 5);
  const padded = text.padEnd(5 * groups, String.fromCharCode(FIRST + 84));
  const view = new DataView(new ArrayBuffer(4 * groups));
  for (let group = 0; group < groups; group += 1) {
    let value = 0;
    for (let at = 5 * group; at < 5 * group + 5; at += 1) {
      const code = padded.charCodeAt(at);
      value = 85 * value + (code === INSTEAD_OF_LESS ? LESS : code) - FIRST;
    }
    view.setUint32(4 * group, value);
  }
  return new Uint8Array(view.buffer, 0, 4 * groups - (padded.length - text.length));
}
