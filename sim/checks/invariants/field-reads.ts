import { closestMatch } from '../../primitives/values/closest-match.ts';
import { NOTHING } from './state-view.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';

/**
 * Where an object is within an invariant's argument. Lockstep defines the fields of `world`, of an `entry` of its
 * responses, and of the `outcome` of an HTTP request or a call. The user's code defines those of `state` and `data`.
 */
export type Origin = 'world' | 'entry' | 'outcome' | 'state' | 'data';

/** What the probes of one run have seen of one field. */
export interface FieldRead {
  readonly origin: Origin;
  readonly field: string;
  /** The path of the object in which it was first read, such as `response.body`. */
  readonly path: string;
  isPresent: boolean;
  /** The field that was probably meant, if an object that lacks this one has had a similar one. */
  similar: string | null;
}

/** The fields that an outcome can have, although most lack some of them. */
const HTTP_FIELDS = ['status', 'body', 'error', 'method', 'url'];
const CALL_FIELDS = ['result', 'error'];

/** The names that other HTTP clients have for the fields of a response. */
const SYNONYMS = new Map([
  ...['json', 'data', 'text', 'result'].map((name) => [name, 'body'] as const),
  ...['ok', 'statusCode', 'code'].map((name) => [name, 'status'] as const),
]);

/** Names with digits or punctuation are usually the keys of a dictionary, which may well be absent. */
const FIELD_NAME = /^[a-z_]+$/i;

/** The fields that the language itself looks for. */
const IMPLICIT_FIELDS = ['toJSON', 'then'];

/** The limits on one probe's reads, and on the fields of a run. */
const MAX_READS = 2000;
const MAX_FIELDS = 100;

const BODY = 'response.body';

/** Records which fields a condition reads, and whether they exist. */
export class FieldReads {
  readonly fields = new Map<string, FieldRead>();
  /** The number of reads in all probes so far. */
  cost = 0;
  /** Whether a probe has read any data: an element, or a field that exists in a state or a response. */
  hasSeenData = false;
  /** Whether a probe has searched a list in a state, and whether such a list has ever had an element. */
  searchedLists: 'none' | 'empty' | 'filled' = 'none';
  /** The nodes whose states a probe has read. */
  readonly statesRead = new Set<string>();
  /** Whether a probe has converted the body of a response from an object to a text or a number, which loses its data. */
  hasConvertedBody = false;
  /** Whether a probe has read a body that is a text or a number. */
  hasScalarBody = false;
  private limit = 0;
  private nodes: readonly string[] = [];
  private isProbing = false;
  private readonly onValue: (field: string, value: unknown) => void;

  /** `onValue` is called with each field that a probe reads. */
  constructor(onValue: (field: string, value: unknown) => void) {
    this.onValue = onValue;
  }

  /**
   * Calls `condition` with a copy of `world` that records reads, and discards the result. The real check gets no such
   * copy, which would be slower, and would change the identity of objects.
   */
  probe<W extends { readonly nodes: readonly string[] }>(world: W, condition: (world: W) => unknown): void {
    this.limit = this.cost + MAX_READS;
    this.nodes = world.nodes;
    this.isProbing = true;
    try {
      condition(this.watched(world, 'world', 'world', new Map()) as W);
    } catch {
      // The probe has reached its limit, or the condition cannot handle the copy. What it has read still counts.
    }
    this.isProbing = false;
  }

  private watched(value: unknown, origin: Origin, path: string, copies: Map<object, object>): unknown {
    this.hasScalarBody ||= path === BODY && isScalar(value);
    if (!isPlain(value) || value === NOTHING) return value;
    const known = copies.get(value);
    if (known !== undefined) return known;
    // The target is empty, because a proxy of a frozen object must return that object's own values.
    const copy = new Proxy(Array.isArray(value) ? [] : {}, {
      get: (_target, key) => this.read(value, key, { origin, path }, copies),
      has: (_target, key) => key in value,
      ownKeys: () => [
        ...entriesAsWritten({ ...value }).map(([key]) => key),
        ...(Array.isArray(value) ? ['length'] : []),
      ],
      getOwnPropertyDescriptor(target, key) {
        const own = Reflect.getOwnPropertyDescriptor(value, key);
        if (Array.isArray(target) && key === 'length') return { ...own, writable: true };
        return own && { ...own, configurable: true };
      },
    });
    copies.set(value, copy);
    return copy;
  }

  private read(
    object: object,
    key: string | symbol,
    { origin, path }: Pick<FieldRead, 'origin' | 'path'>,
    copies: Map<object, object>,
  ): unknown {
    const value: unknown = Reflect.get(object, key);
    this.hasConvertedBody ||= key === Symbol.toPrimitive && path === BODY && !Array.isArray(object);
    if (
      origin === 'state' &&
      Array.isArray(object) &&
      typeof value === 'function' &&
      this.searchedLists !== 'filled'
    )
      this.searchedLists = object.length === 0 ? 'empty' : 'filled';
    // A condition may have kept a copy, and read it in a real check.
    if (typeof key === 'symbol' || !this.isProbing) return value;
    this.cost += 1;
    if (this.cost > this.limit) throw new RangeError('the probe has reached its limit');
    if (Array.isArray(object) && key in object) {
      this.hasSeenData ||= origin === 'state' || origin === 'data';
      return this.watched(value, origin, origin === 'entry' ? path : `${path}[]`, copies);
    }
    this.record(object, key, origin, path);
    this.onValue(key, value);
    if (origin === 'world' && key === 'state')
      return (node: string) => {
        this.statesRead.add(node);
        const state = (value as (node: string) => unknown)(node);
        this.hasSeenData ||= state !== undefined && !isPlain(state);
        return this.watched(state, 'state', 'state', copies);
      };
    if (origin === 'world')
      return key === 'responses' ? this.watched(value, 'entry', 'responses[]', copies) : value;
    if (origin !== 'entry')
      return this.watched(value, origin === 'state' ? origin : 'data', `${path}.${key}`, copies);
    this.hasSeenData ||= key === 'response' && !isPlain(value);
    return this.watched(value, key === 'response' && isOutcome(object) ? 'outcome' : 'data', key, copies);
  }

  private record(object: object, field: string, origin: Origin, path: string): void {
    const possible = origin === 'outcome' ? ('url' in object ? HTTP_FIELDS : CALL_FIELDS) : [];
    // A request that was never sent has only an error, which does not show its kind.
    if (origin === 'outcome' && !('url' in object || 'result' in object) && field !== 'error') return;
    // To test for an error that never occurs is correct.
    const isPresent =
      field in object || possible.includes(field) || (field === 'error' && path === 'response');
    this.hasSeenData ||= isPresent && origin !== 'world' && origin !== 'entry';
    const id = `${origin} ${field}`;
    if (!this.fields.has(id)) {
      const isField =
        FIELD_NAME.test(field) && !this.nodes.includes(field) && !IMPLICIT_FIELDS.includes(field);
      if (!isField || this.fields.size >= MAX_FIELDS) return;
    }
    const read = this.fields.get(id) ?? { origin, field, path, isPresent, similar: null };
    this.fields.set(id, read);
    read.isPresent ||= isPresent;
    const { body } = object as { readonly body?: unknown };
    if (origin === 'outcome' && !isPresent && isPlain(body) && Object.hasOwn(body, field))
      read.similar = `body.${field}`;
    if (!read.isPresent)
      read.similar ??= similarField(
        field,
        origin,
        origin === 'outcome' ? possible : Object.keys(object).sort(),
      );
  }
}

function similarField(field: string, origin: Origin, others: readonly string[]): string | null {
  if (origin === 'entry' && [...HTTP_FIELDS, ...CALL_FIELDS].includes(field)) return `response.${field}`;
  if (origin === 'outcome' && others.includes(SYNONYMS.get(field) ?? '')) return SYNONYMS.get(field) ?? null;
  const names = others.filter((name) => FIELD_NAME.test(name));
  // One letter makes another word of a short name. A longer name is often extended, as `leader` is to `leaderId`.
  if (field.length < 3) return null;
  const contains = (long: string, short: string): boolean =>
    short.length >= 4 && long.toLowerCase().includes(short.toLowerCase());
  return (
    closestMatch(field, names) ?? names.find((name) => contains(name, field) || contains(field, name)) ?? null
  );
}

/** Whether the entry has the response of a program to an HTTP request or a call. */
function isOutcome({
  request,
  response,
}: {
  readonly request?: unknown;
  readonly response?: unknown;
}): boolean {
  if (!isPlain(request) || !isPlain(response)) return false;
  const possible = 'url' in request ? HTTP_FIELDS : 'call' in request ? CALL_FIELDS : [];
  const fields = Object.keys(response).sort();
  return fields.length > 0 && fields.every((field) => possible.includes(field));
}

/** An empty text is the body of many responses, whatever the others have. */
function isScalar(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && value !== '');
}

/** Instances of classes, such as maps, do not work behind a proxy. */
function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
}
