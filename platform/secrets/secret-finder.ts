import { FORMS } from './forms.ts';

/** A value that must not be written, and the name that stands for it. */
export interface Secret {
  readonly name: string;
  readonly value: string;
}

/** A secret in one of its {@link FORMS}. */
export interface EncodedSecret {
  readonly name: string;
  readonly form: string;
  readonly text: string;
  /** The length of the shortest fragment that is replaced. */
  readonly minFragment: number;
  /** The number of its characters for each character of the secret. */
  readonly expansion: number;
}

/** A secret, or a fragment of it, in a text. */
export interface Occurrence {
  readonly secret: EncodedSecret;
  readonly start: number;
  readonly end: number;
  /** The position in the secret at which the fragment begins. */
  readonly offset: number;
}

/**
 * Where a text may have been cut in the middle of a secret. `ellipses`: only at an ellipsis. `distinctive`: also around
 * a fragment that cannot be chance. `edges`: also where the text begins or ends, as a TCP segment does, and where a line or
 * a quotation does.
 */
export type Cuts = 'ellipses' | 'distinctive' | 'edges';

/** The number of characters by which the index finds candidates. */
const GRAM = 4;
const BUCKETS = 1 << 16;

const MIN_FRAGMENT = 6;
/** Most lines begin and end with ordinary words, which a secret may have too. */
const MIN_FRAGMENT_OF_LINE = 10;

/** A fragment of this length is no chance, wherever it is. Neither is a shorter one that is unlike a word. */
const MIN_FRAGMENT_ANYWHERE = 16;
const UNLIKE_A_WORD = /[A-Za-z]\d+[A-Za-z]|\d[A-Za-z]+\d|[A-Z][a-z]?[A-Z]+[a-z]/;

const ELLIPSIS_BEFORE = /(?:…|\.\.\.) ?$/;
const ELLIPSIS_AFTER = /^['"]? ?(?:…|\.\.\.)/;
const LINE_BEFORE = /(?:[\r\n"']|  |\p{Cc}\[\d+m)$/u;
const LINE_AFTER = /^(?:=?[\r\n]|["']|\p{Cc}\[)/u;

const nextHash = (hash: number, text: string, at: number): number =>
  ((hash << 4) ^ text.charCodeAt(at)) & (BUCKETS - 1);

/** Finds secrets in texts, in one pass. */
export class SecretFinder {
  readonly encoded: readonly EncodedSecret[];
  /**
   * A hash table of all positions in all encoded secrets, by the {@link GRAM} characters there. A bucket has its last
   * entry, and an entry the one before it. Entry 0 ends a list.
   */
  private readonly buckets = new Int32Array(BUCKETS);
  private readonly earlier = [0];
  private readonly offsets = [0];
  private readonly owners: (EncodedSecret | undefined)[] = [undefined];

  /** If two secrets have the same text, the first counts. */
  constructor(secrets: readonly Secret[]) {
    const byText = new Map<string, EncodedSecret>();
    for (const [form, encode] of FORMS)
      for (const { name, value } of secrets) {
        const text = encode(value);
        if (byText.has(text)) continue;
        // The digest of a long key is shorter than the key, but four of its digits occur anywhere by chance.
        const expansion = Math.max(1, text.length / value.length);
        // Of a short secret in two pieces, the longer piece is still replaced.
        const characters = Math.min(MIN_FRAGMENT, value.length / 2);
        const minFragment = Math.max(GRAM, Math.ceil(characters * expansion));
        byText.set(text, { name, form, text, minFragment, expansion });
      }
    this.encoded = [...byText.values()];
    for (const secret of [...this.encoded].reverse()) this.add(secret);
  }

  private add(secret: EncodedSecret): void {
    const { text, minFragment } = secret;
    const { buckets, earlier, offsets, owners } = this;
    for (let at = 0, hash = 0; at < text.length - minFragment + GRAM; at += 1) {
      hash = nextHash(hash, text, at);
      if (at < GRAM - 1) continue;
      earlier.push(buckets[hash] ?? 0);
      offsets.push(at + 1 - GRAM);
      buckets[hash] = owners.push(secret) - 1;
    }
  }

  /** Returns the first occurrence from a position on, and the longest of those that begin there. */
  next(text: string, from: number, cuts: Cuts): Occurrence | null {
    for (let at = from, hash = 0; at < text.length; at += 1) {
      hash = nextHash(hash, text, at);
      if (this.buckets[hash] === 0 || at < from + GRAM - 1) continue;
      let best: Occurrence | null = null;
      const start = at + 1 - GRAM;
      for (let entry = this.buckets[hash] ?? 0; entry > 0; entry = this.earlier[entry] ?? 0) {
        const secret = this.owners[entry];
        const offset = this.offsets[entry] ?? 0;
        if (secret === undefined || text[start] !== secret.text[offset]) continue;
        let length = 0;
        while (offset + length < secret.text.length && text[start + length] === secret.text[offset + length])
          length += 1;
        if (length < secret.minFragment) continue;
        const found = { secret, start, end: start + length, offset };
        if (
          isBetter(found, best) &&
          (isWhole(found) || isCut(found, text, cuts) || (cuts !== 'ellipses' && isDistinctive(found, text)))
        )
          best = found;
      }
      if (best !== null) return best;
    }
    return null;
  }
}

/** Whether an occurrence is more than a fragment. */
export function isWhole({ secret, start, end }: Occurrence): boolean {
  return end - start === secret.text.length;
}

function isBetter(found: Occurrence, best: Occurrence | null): boolean {
  return (
    best === null || found.end > best.end || (found.end === best.end && isWhole(found) && !isWhole(best))
  );
}

/** Whether a fragment needs no sign of a cut, as in the description of a TCP segment, or between unknown escapes. */
function isDistinctive({ secret, start, end }: Occurrence, text: string): boolean {
  const characters = (end - start) / secret.expansion;
  return (
    characters >= MIN_FRAGMENT_ANYWHERE ||
    (end - start > MIN_FRAGMENT && UNLIKE_A_WORD.test(text.slice(start, end)))
  );
}

/** Whether the rest of a secret is missing because the text was cut. Otherwise the likeness is chance. */
function isCut({ secret, start, end, offset }: Occurrence, text: string, cuts: Cuts): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 6), start), text.slice(end, end + 6)];
  // A text that is one word is a name, such as the kind of an event.
  // So is one of several words with hyphens, such as the id of a property, if only a short part of it is in the secret.
  const isName =
    /^[a-z]{1,12}$/i.test(text) ||
    (end - start < Math.min(text.length, MIN_FRAGMENT_OF_LINE) && /^[a-z]+(?:-[a-z]+)+$/.test(text));
  const hasEdges = cuts === 'edges' && !isName;
  const hasLines = cuts === 'edges' && end - start >= MIN_FRAGMENT_OF_LINE;
  const beginsAtCut =
    offset === 0 ||
    ELLIPSIS_BEFORE.test(before) ||
    (hasEdges && before === '') ||
    (hasLines && LINE_BEFORE.test(before));
  const endsAtCut =
    offset + end - start === secret.text.length ||
    ELLIPSIS_AFTER.test(after) ||
    (hasEdges && after === '') ||
    (hasLines && LINE_AFTER.test(after));
  return beginsAtCut && endsAtCut;
}
