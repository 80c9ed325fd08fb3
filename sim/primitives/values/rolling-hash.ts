import { missing } from './missing.ts';

const A = 0x85ebca6b;
const B = 0xc2b2ae35;
const FNV_PRIME = 0x01000193;

/**
 * An incremental 64-bit hash of a sequence of integers. It has two 32-bit lanes with different multipliers,
 * and uses only integer arithmetic, so it is the same in every engine.
 */
export class RollingHash {
  // A typed array, because a 32-bit integer in a field is boxed by engines with 31-bit small integers.
  private readonly lanes = new Int32Array([0x9e3779b9, 0x7f4a7c15]);

  /** Mixes in one integer. Only its lowest 32 bits are used. */
  mix(word: number): void {
    const lanes = this.lanes;
    let a = (lanes[0] ?? missing('lane')) ^ word;
    let b = (lanes[1] ?? missing('lane')) ^ word;
    a = Math.imul(a, A);
    b = Math.imul(b, B);
    lanes[0] = a ^ (a >>> 15) ^ b;
    lanes[1] = b ^ (b >>> 13) ^ (a << 7);
  }

  /** Mixes in three integers in order. This is the fast path for the three values of every event. */
  mixThree(first: number, second: number, third: number): void {
    const lanes = this.lanes;
    let a = lanes[0] ?? missing('lane');
    let b = lanes[1] ?? missing('lane');
    for (let i = 0; i < 3; i += 1) {
      const word = i === 0 ? first : i === 1 ? second : third;
      const c = Math.imul(a ^ word, A);
      const d = Math.imul(b ^ word, B);
      a = c ^ (c >>> 15) ^ d;
      b = d ^ (d >>> 13) ^ (c << 7);
    }
    lanes[0] = a;
    lanes[1] = b;
  }

  /** Returns the hash as 16 hexadecimal digits. */
  digest(): string {
    return hex(this.lanes[0] ?? missing('lane')) + hex(this.lanes[1] ?? missing('lane'));
  }
}

function hex(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, '0');
}

/** Returns a 32-bit digest of a text: FNV-1a over its UTF-16 code units. */
export function digestOfText(text: string): number {
  return continuedDigest(0x811c9dc5, text);
}

/**
 * Extends the digest `before` with a further text. The result equals the digest of the concatenated texts.
 */
export function continuedDigest(before: number, text: string): number {
  let hash = before;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), FNV_PRIME);
  return hash;
}

/** Extends the digest `before` with one character, given by its code. */
export function digestWith(before: number, code: number): number {
  return Math.imul(before ^ code, FNV_PRIME);
}
