import { missing } from '../primitives/values/missing.ts';
import { keysAsWritten } from '../primitives/values/as-written.ts';
import { disableMutators } from '../primitives/values/deep-freeze.ts';
import { ReadTrap } from './assumptions.ts';
import { SearchError } from './search-error.ts';

/** A 64-bit hash of a value. It depends only on the value's content, so it is the same in every thread. */
export interface Digest {
  readonly low: number;
  readonly high: number;
}

function mixLow(hash: number, word: number): number {
  let mixed = (Math.imul(hash, 0x2c1b3c6d) + word + 0x68bc21eb) | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x7feb352d);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x846ca68b);
  return mixed ^ (mixed >>> 16);
}

function mixHigh(hash: number, word: number): number {
  let mixed = (Math.imul(hash, 0x297a2d39) + word + 0x02e5be93) | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}

/** Returns the digest of a sequence of digests and 32-bit integers. */
export function combineDigests(...parts: readonly (Digest | number)[]): Digest {
  let low = 1;
  let high = 1;
  for (const part of parts) {
    low = mixLow(low, typeof part === 'number' ? part : part.low);
    high = mixHigh(high, typeof part === 'number' ? part : part.high);
  }
  return { low, high };
}

/** Type tags, so that `1`, `'1'` and `[1]` have different digests. */
const [INTEGER, FLOAT, TEXT, LIST, RECORD, OTHER] = [11, 12, 13, 14, 15, 16];

/** A value that is nested deeper than this is assumed to be cyclic. */
const MAX_DEPTH = 500;

/**
 * Computes the digests of values. It caches those of retained objects, so that parts which states share are
 * hashed only once.
 */
export class DigestCache {
  private readonly objects = new Map<object, Digest>();
  /**
   * The objects that were first hashed since the last {@link DigestCache.commit}. `fields` counts their
   * fields and items.
   */
  private fresh: (Digest & { readonly value: object })[] = [];
  private fields = 0;
  private readonly texts = new Map<string, Digest>();
  private readonly functions = new Map<string, object>();
  private readonly float = new Float64Array(1);
  private readonly words = new Int32Array(this.float.buffer);
  /**
   * The digest of the most recently read value. It is kept in two fields to avoid allocating an object for
   * every number.
   */
  private low = 0;
  private high = 0;

  /**
   * Returns the digest of a value.
   *
   * @throws {SearchError} if the value's content cannot be inspected
   */
  of(value: unknown): Digest {
    this.read(value, 0);
    return { low: this.low, high: this.high };
  }

  /**
   * Retains or discards the values that were hashed since the last call. Most are discarded, because an equal
   * value already exists. Retained values are frozen and cached. Returns their approximate size in bytes.
   */
  commit(areKept: boolean): number {
    const bytes = areKept ? 160 * this.fresh.length + 12 * this.fields : 0;
    if (areKept)
      for (const digest of this.fresh) {
        const { value } = digest;
        this.objects.set(value, digest);
        if (value instanceof Map || value instanceof Set) disableMutators(value);
        else if (Array.isArray(value) || (typeof value === 'object' && !(Symbol.iterator in value)))
          Object.freeze(value);
      }
    this.fresh = [];
    this.fields = 0;
    return bytes;
  }

  private read(value: unknown, depth: number): void {
    if (typeof value === 'number') this.number(value);
    else if (typeof value === 'string') this.take(this.text(value));
    else if (typeof value === 'boolean') this.set(OTHER, value ? 1 : 0);
    else if (value === null || value === undefined) this.set(OTHER, value === null ? 2 : 3);
    else if (typeof value === 'object' || typeof value === 'function')
      this.take(this.objects.get(value) ?? this.object(value, depth));
    else
      this.take(combineDigests(OTHER, this.text(`${typeof value} ${(value as bigint | symbol).toString()}`)));
  }

  private take({ low, high }: Digest): void {
    this.low = low;
    this.high = high;
  }

  private set(type: number, word: number): void {
    this.low = mixLow(type, word);
    this.high = mixHigh(type, word);
  }

  private number(value: number): void {
    if ((value | 0) === value) return this.set(INTEGER, value);
    this.float[0] = value;
    const first = this.words[0] ?? missing('word');
    const second = this.words[1] ?? missing('word');
    this.low = mixLow(mixLow(FLOAT, first), second);
    this.high = mixHigh(mixHigh(FLOAT, first), second);
  }

  private text(value: string): Digest {
    let digest = this.texts.get(value);
    if (digest !== undefined) return digest;
    let low = TEXT;
    let high = TEXT;
    for (let at = 0; at < value.length; at += 1) {
      low = mixLow(low, value.charCodeAt(at));
      high = mixHigh(high, value.charCodeAt(at));
    }
    digest = { low, high };
    this.texts.set(value, digest);
    this.fields += value.length >>> 3;
    return digest;
  }

  private object(value: object, depth: number): Digest {
    if (depth > MAX_DEPTH) throw new SearchError('a state or a message contains a cycle');
    const { low, high } = this.content(value, depth + 1);
    const digest = { low, high, value };
    this.fresh.push(digest);
    return digest;
  }

  private content(value: object, depth: number): Digest {
    if (Array.isArray(value)) return this.list(value, depth);
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null) return this.record(value, depth);
    if (value instanceof ReadTrap) return value.read();
    if (typeof value === 'function') return this.code(value);
    const type = this.text(value.constructor.name);
    if (Symbol.iterator in value)
      return combineDigests(type, this.list([...(value as Iterable<unknown>)], depth));
    const hasPrivateFields = /\.#\w/.test(value.constructor.toString());
    if (Object.keys(value).length > 0 && !hasPrivateFields)
      return combineDigests(type, this.record(value, depth));
    if ('toJSON' in value && typeof value.toJSON === 'function')
      return combineDigests(type, this.list([(value.toJSON as () => unknown)()], depth));
    throw new SearchError(
      `a state or a message contains a ${value.constructor.name}, whose content cannot be compared: use objects, arrays, Maps and Sets`,
    );
  }

  /**
   * Hashes a function by its source text. Two functions with the same text are rejected, because they may
   * have captured different values.
   */
  private code(value: object): Digest {
    const text = (value as () => unknown).toString();
    if ((this.functions.get(text) ?? value) !== value)
      throw new SearchError(
        'a state or a message contains a closure, whose content cannot be compared: keep its values instead',
      );
    this.functions.set(text, value);
    return combineDigests(OTHER, this.text(text));
  }

  private list(items: readonly unknown[], depth: number): Digest {
    let low = LIST;
    let high = LIST;
    for (let at = 0; at < items.length; at += 1) {
      this.read(items[at], depth);
      low = mixLow(low, this.low);
      high = mixHigh(high, this.high);
    }
    this.fields += items.length;
    return { low, high };
  }

  private record(fields: object, depth: number): Digest {
    let low = RECORD;
    let high = RECORD;
    // The order of keys is significant, because a process can observe it.
    for (const key of keysAsWritten(fields)) {
      const name = this.text(key);
      this.read((fields as Readonly<Record<string, unknown>>)[key], depth);
      low = mixLow(low ^ name.low, this.low);
      high = mixHigh(high ^ name.high, this.high);
      this.fields += 1;
    }
    return { low, high };
  }
}

/** A hash map of values that are keyed by their own digest. */
export class DigestMap<V extends Digest & { next: V | null }> {
  /** The keys are small integers, which a Map looks up fastest. Values that share a key are chained. */
  private readonly chains = new Map<number, V>();

  get(low: number, high: number): V | null {
    let found = this.chains.get(low >> 1) ?? null;
    while (found !== null && (found.low !== low || found.high !== high)) found = found.next;
    return found;
  }

  add(value: V): V {
    value.next = this.chains.get(value.low >> 1) ?? null;
    this.chains.set(value.low >> 1, value);
    return value;
  }
}
