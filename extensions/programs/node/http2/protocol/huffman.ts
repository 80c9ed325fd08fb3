/**
 * The length in bits of each byte's code in RFC 7541, appendix B, as a digit of base 36. The code is canonical, so
 * these lengths define it.
 */
const CODE_LENGTHS = [
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca',
  'd67777777777777777777777878djde6f56565666577666567655677777fbeds',
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn',
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq',
].join('');

const MAX_CODE_BITS = 30;

/** The character of each code. A key is the code with a leading 1, which marks its length. */
const CHARACTERS = new Map<number, string>();
for (let length = 1, key = 2; length <= MAX_CODE_BITS; length += 1, key *= 2)
  for (let byte = 0; byte < CODE_LENGTHS.length; byte += 1)
    if (Number.parseInt(CODE_LENGTHS.charAt(byte), 36) === length) {
      CHARACTERS.set(key, String.fromCharCode(byte));
      key += 1;
    }

/** Decodes a Huffman-coded string of HPACK as Latin-1. Returns null if it is invalid. */
export function decodeHuffman(bytes: Buffer): string | null {
  let text = '';
  let key = 1;
  for (const byte of bytes)
    for (let shift = 7; shift >= 0; shift -= 1) {
      key = 2 * key + ((byte >> shift) & 1);
      const character = CHARACTERS.get(key);
      if (character === undefined) continue;
      text += character;
      key = 1;
    }
  // The padding is at most seven bits, which are all 1.
  return key <= 0xff && (key & (key + 1)) === 0 ? text : null;
}
