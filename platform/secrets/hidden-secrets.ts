import { MIN_CUT_CHARACTERS } from './cut-ends.ts';
import { FORMS } from './forms.ts';
import type { Secret } from './secret-finder.ts';

/** The length of the key with which a WebSocket client masks its frames. */
const KEY_BYTES = 4;
/** A masked secret is recognised by this many bytes, or by all of them if it is shorter. Below the minimum, chance would match. */
const MASKED_BYTES = { usual: 10, min: 8 };

/** A repeated key cancels out of these differences, so they are the same with and without it. */
function differencesOf(bytes: Buffer): Buffer {
  return Buffer.from(bytes.subarray(KEY_BYTES).map((byte, at) => byte ^ (bytes[at] ?? 0)));
}

/** Recognises the packets that have a part of a secret which no marker could replace. */
export class HiddenSecrets {
  /** Each encoding of each secret, with the length of its shortest piece that counts. */
  private readonly texts = new Map<string, number>();
  private readonly windows: { readonly plain: Buffer; readonly differences: Buffer }[] = [];

  constructor(secrets: readonly Secret[]) {
    for (const { value } of secrets) {
      for (const encode of FORMS.values())
        this.texts.set(encode(value), Math.ceil((MIN_CUT_CHARACTERS * encode(value).length) / value.length));
      const bytes = Buffer.from(value);
      const size = Math.max(MASKED_BYTES.min, Math.min(MASKED_BYTES.usual, bytes.length));
      for (let at = 0; at + size <= bytes.length; at += 1) {
        const plain = bytes.subarray(at, at + size);
        const differences = differencesOf(plain);
        if (differences.some((byte) => byte !== 0)) this.windows.push({ plain, differences });
      }
    }
  }

  /** `data` has one character for each byte. */
  areIn(data: string): boolean {
    return this.texts.size > 0 && (this.isCut(data) || this.isMasked(Buffer.from(data, 'latin1')));
  }

  /** Whether the data begins or ends in the middle of a secret. */
  private isCut(data: string): boolean {
    for (const [text, min] of this.texts) {
      if (data.length < min) continue;
      if (data.length < text.length && text.includes(data)) return true;
      const head = data.slice(0, min);
      for (let at = text.indexOf(head, 1); at > 0; at = text.indexOf(head, at + 1))
        if (data.startsWith(text.slice(at))) return true;
      const [tail, start] = [data.slice(1 - text.length), text.slice(0, min)];
      for (let at = tail.indexOf(start); at >= 0; at = tail.indexOf(start, at + 1))
        if (text.startsWith(tail.slice(at))) return true;
    }
    return false;
  }

  private isMasked(data: Buffer): boolean {
    const all = differencesOf(data);
    return this.windows.some(({ plain, differences }) => {
      for (let at = all.indexOf(differences); at >= 0; at = all.indexOf(differences, at + 1))
        if (!plain.equals(data.subarray(at, at + plain.length))) return true;
      return false;
    });
  }
}
