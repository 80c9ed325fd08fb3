import { keysAsWritten } from '../values/as-written.ts';
import { refuseChanges } from '../values/deep-freeze.ts';
import { Unread } from './assumptions.ts';
import { SearchError } from './search-error.ts';

/** 64 bits that stand for a value. They follow from its content alone, so they are the same in every thread. */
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

/** The digest of a sequence of digests and 32-bit integers. */
export function joined(...parts: readonly (Digest | number)[]): Digest {
  let low = 1;
  let high = 1;
  for (const part of parts) {
    low = mixLow(low, typeof part === 'number' ? part : part.low);
    high = mixHigh(high, typeof part === 'number' ? part : part.high);
  }
  return { low, high };
}

/** The types of value, so that `1`, `'1'` and `[1]` differ. */
const [INTEGER, FLOAT, TEXT, LIST, RECORD, OTHER] = [11, 12, 13, 14, 15, 16];

/** A value that is nested deeper holds itself. */
const DEEPEST = 500;

/** Computes digests. It knows those of the values that are kept, so the parts that states share are looked at once. */
export class Digests {
  private readonly objects = new Map<object, Digest>();
  /** The objects that were new in the values since the last {@link Digests.settle}, and how many fields and items they have. */
  private fresh: (Digest & { readonly value: object })[] = [];
  private fields = 0;
  private readonly texts = new Map<string, Digest>();
  private readonly functions = new Map<string, object>();
  private readonly float = new Float64Array(1);
  private readonly words = new Int32Array(this.float.buffer);
  /** The digest of the value that was read last. Most values are numbers, and get no object of their own. */
  private low = 0;
  private high = 0;

  /** @throws {SearchError} if the content of the value cannot be seen */
  of(value: unknown): Digest {
    this.read(value, 0);
    return { low: this.low, high: this.high };
  }

  /**
   * Says whether the values since the last call are kept: most are not, for there is an equal one already. Those that are get
   * frozen. Returns roughly the bytes that they take.
   */
  settle(areKept: boolean): number {
    const bytes = areKept ? 160 * this.fresh.length + 12 * this.fields : 0;
    if (areKept)
      for (const digest of this.fresh) {
        const { value } = digest;
        this.objects.set(value, digest);
        if (value instanceof Map || value instanceof Set) refuseChanges(value);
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
    else this.take(joined(OTHER, this.text(`${typeof value} ${(value as bigint | symbol).toString()}`)));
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
    const first = this.words[0] ?? 0;
    const second = this.words[1] ?? 0;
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
    if (depth > DEEPEST) throw new SearchError('a state or a message contains a cycle');
    const { low, high } = this.content(value, depth + 1);
    const digest = { low, high, value };
    this.fresh.push(digest);
    return digest;
  }

  private content(value: object, depth: number): Digest {
    if (Array.isArray(value)) return this.list(value, depth);
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null) return this.record(value, depth);
    if (value instanceof Unread) return value.read();
    if (typeof value === 'function') return this.code(value);
    const type = this.text(value.constructor.name);
    if (Symbol.iterator in value) return joined(type, this.list([...(value as Iterable<unknown>)], depth));
    const hasPrivateFields = /\.#\w/.test(value.constructor.toString());
    if (Object.keys(value).length > 0 && !hasPrivateFields) return joined(type, this.record(value, depth));
    if ('toJSON' in value && typeof value.toJSON === 'function')
      return joined(type, this.list([(value.toJSON as () => unknown)()], depth));
    throw new SearchError(
      `a state or a message contains a ${value.constructor.name}, whose content cannot be compared: use objects, arrays, Maps and Sets`,
    );
  }

  /** A function counts by its text, so there must not be two with the same: each may have captured other values. */
  private code(value: object): Digest {
    const text = (value as () => unknown).toString();
    if ((this.functions.get(text) ?? value) !== value)
      throw new SearchError(
        'a state or a message contains a closure, whose content cannot be compared: keep its values instead',
      );
    this.functions.set(text, value);
    return joined(OTHER, this.text(text));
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
    // Their order counts, for a process can see it.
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

/** Things by their digest. */
export class DigestMap<V extends Digest & { next: V | null }> {
  /** The keys are small integers, which a Map finds quickest; what shares one is chained. */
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
