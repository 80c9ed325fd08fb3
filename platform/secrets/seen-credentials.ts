import { credentialsIn, generatedInQueries } from './positions.ts';
import { spellingsOf } from './request-fields.ts';

/** The number of characters by which the index finds candidates. No credential is shorter. */
const HEAD = 6;
const BUCKETS = 1 << 16;
/**
 * A campaign generates tokens without end. The first values, which include those from outside the simulation, stay.
 * Later ones are forgotten whenever there are as many of them, and the run that uses one shows it again.
 */
const MAX_LASTING = 5000;

/** Matches a marker, which stays as it is, or the piece of a text that follows a cut. */
const MARKER_OR_PIECE = /\(\(secret:[^()\s]+\)\)|(?<=…)[\w+/=.~%:-]{6,}/g;
const LETTER_OR_DIGIT = /[A-Za-z\d]/;

const nextHash = (hash: number, text: string, at: number): number =>
  ((hash << 3) ^ text.charCodeAt(at)) & (BUCKETS - 1);

const escaped = (text: string): string => JSON.stringify(text).slice(1, -1);

/** Whether a backslash before a position begins an escape. */
function isEscaped(text: string, at: number): boolean {
  let start = at;
  while (text[start - 1] === '\\') start -= 1;
  return (at - start) % 2 === 1;
}

/** A value in one of its encodings. */
interface Entry {
  readonly value: string;
  readonly text: string;
}

/** Returns the number of sorted entries that do not come after a text. */
function countUpTo(entries: readonly Entry[], text: string): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((entries[middle]?.text ?? '') <= text) low = middle + 1;
    else high = middle;
  }
  return low;
}

function commonLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}

/** Returns the longest of the sorted entries with which a text begins, whole or up to an ellipsis. */
function longestIn(entries: readonly Entry[], text: string): (Entry & { readonly length: number }) | null {
  let count = countUpTo(entries, text);
  // No entry has more in common with a text than its neighbours have.
  for (const entry of entries.slice(Math.max(0, count - 1), count + 1)) {
    const length = commonLength(entry.text, text);
    if (text[length] === '…') return { ...entry, length };
  }
  for (let entry; (entry = entries[count - 1]) !== undefined;) {
    const length = commonLength(entry.text, text);
    // The password `user-1` is not in `user-12`.
    if (
      length === entry.text.length &&
      (entry.value.length > 15 || !LETTER_OR_DIGIT.test(text.charAt(length)))
    )
      return { ...entry, length };
    count = countUpTo(entries, text.slice(0, Math.min(length, entry.text.length - 1)));
  }
  return null;
}

/** A value, or a piece of it that a cut has left, in a text. */
interface Sighting {
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

/** The values that have stood in a credential's position. Each is one wherever else it appears. */
export class SeenCredentials {
  /** The number of values that have ever been added. */
  count = 0;
  /** Called with each lasting value that is new. */
  onNew: (value: string) => void = () => undefined;
  private values = new Set<string>();
  private readonly names = new Set<string>();
  /** The generated values in the queries of inputs, which may be ids. */
  private readonly ofQueries = new Set<string>();
  /** The encodings of the values by their first characters, sorted, because all tokens of an issuer begin alike. */
  private readonly byHead = new Map<string, Entry[]>();
  private readonly hasHead = new Uint8Array(BUCKETS);

  /** Declares the names of nodes, which a protocol may pass around as its token. */
  addPublic(names: Iterable<string>): void {
    for (const name of names) this.names.add(name);
  }

  /** Notes the credentials in a text. See {@link credentialsIn}. */
  learn(text: string, isRequest = false): void {
    for (const value of credentialsIn(text, isRequest)) this.add(value);
  }

  add(value: string): void {
    if (value.length < HEAD || this.values.has(value) || this.names.has(value)) return;
    if (this.values.size >= 2 * MAX_LASTING) {
      this.values = new Set(this.values.values().take(MAX_LASTING));
      this.byHead.clear();
      for (const each of this.values) this.index(each);
    }
    this.count += 1;
    this.values.add(value);
    this.index(value);
    if (this.values.size <= MAX_LASTING) this.onNew(value);
  }

  /** Notes the credentials of requests, and returns them with the values that they have in any other position. */
  allIn(requests: string): readonly string[] {
    const placed = credentialsIn(requests, true);
    for (const value of placed) this.add(value);
    const queried = generatedInQueries(requests).filter((value) => !this.names.has(value));
    for (const value of queried) this.ofQueries.add(value);
    const others = this.sightingsIn(requests).map(({ value }) => value);
    return [...new Set([...placed.filter((value) => this.values.has(value)), ...queried, ...others])];
  }

  /** Whether a value may be an id, so that output hides it only in a credential's position. */
  isAmbiguous(value: string): boolean {
    return this.ofQueries.has(value) && !this.values.has(value);
  }

  /** Replaces each character of each value with an asterisk. `shown` is the text with other characters replaced so. */
  hide(text: string, shown = text): string {
    let [hidden, at] = ['', 0];
    for (const { start, end } of this.sightingsIn(text)) {
      hidden += shown.slice(at, start) + '*'.repeat(end - start);
      at = end;
    }
    return hidden + shown.slice(at);
  }

  private index(value: string): void {
    const bytes = Buffer.from(value);
    const plain = [value, bytes.toString('latin1')];
    const quoted = plain.map(escaped);
    const encoded = [...spellingsOf(value), bytes.toString('hex'), bytes.toString('base64')];
    for (const text of new Set([...plain, ...quoted, ...quoted.map(escaped), ...encoded])) {
      const entries = this.byHead.getOrInsertComputed(text.slice(0, HEAD), () => []);
      entries.splice(countUpTo(entries, text), 0, { value, text });
      let hash = 0;
      for (let at = 0; at < HEAD; at += 1) hash = nextHash(hash, text, at);
      this.hasHead[hash] = 1;
    }
  }

  private sightingsIn(text: string): readonly Sighting[] {
    if (this.values.size === 0) return [];
    const found: Sighting[] = [];
    let from = 0;
    for (const { 0: piece, index } of text.matchAll(MARKER_OR_PIECE)) {
      const isMarker = piece.startsWith('((');
      const value = isMarker ? undefined : this.values.values().find((each) => each.includes(piece));
      if (!isMarker && value === undefined) continue;
      this.search(text, from, index, found);
      from = index + piece.length;
      if (value !== undefined) found.push({ value, start: index, end: from });
    }
    this.search(text, from, text.length, found);
    return found;
  }

  private search(text: string, from: number, to: number, found: Sighting[]): void {
    for (let at = from, next = from, hash = 0; at < to; at += 1) {
      hash = nextHash(hash, text, at);
      const start = at + 1 - HEAD;
      if (this.hasHead[hash] === 0 || start < next || isEscaped(text, start)) continue;
      const entries = this.byHead.get(text.slice(start, at + 1));
      const match = entries === undefined ? null : longestIn(entries, text.slice(start, to));
      if (match === null) continue;
      next = start + match.length;
      found.push({ value: match.value, start, end: next });
    }
  }
}
