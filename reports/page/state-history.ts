import { traceLine } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import { unsigned } from './encoding/byte-writer.ts';
import type { ByteWriter } from './encoding/byte-writer.ts';
import type { StringTable } from './encoding/string-table.ts';
import { withoutTime } from './encoding/time-codes.ts';
import { FIRST_TEXT, GONE, LIST, OBJECT } from './page-data.ts';
import type { HistoryColumns } from './page-data.ts';

/** Values that are nested deeper than this are recorded as `…`. */
const MAX_DEPTH = 12;

/** The maximum number of recorded items of a list. */
const MAX_ITEMS = 1_000;

/** The maximum length of a recorded string. */
const MAX_TEXT_LENGTH = 400;

/** The length of the shortest list of bytes in which secrets are found. */
const MIN_TEXT_BYTES = 6;

/** The bound below which differences between integers stay exact. Larger numbers are recorded as text. */
const MAX_INTEGER = 2 ** 50;

/** The shape code of a scalar value. */
const PLAIN = 0;

/** One value within a node's state, with its change history and its nested values. */
class ValueNode {
  readonly children = new Map<string, ValueNode>();
  /** For each change, the number of versions since the previous one, and the new value's code. */
  readonly distances: number[] = [];
  readonly codes: number[] = [];
  shape: typeof GONE | typeof PLAIN | typeof OBJECT | typeof LIST = GONE;
  /**
   * The last recorded value. For an object it is the reference, which successive states share while the
   * object is unchanged.
   */
  last: unknown = undefined;
  /**
   * The last recorded length of a list. A list may be appended to in place, so its identity does not prove
   * that it is unchanged.
   */
  length = 0;
  /** The keys of the last recorded object, and the children with these names. Most states have the keys of the one before. */
  keys: readonly string[] = [];
  fields: readonly ValueNode[] = [];
  /** The children that are items of a list, by index. */
  readonly items: ValueNode[] = [];
  /** The last recorded integer and the version of the last change. Both are stored as differences. */
  private integer = 0;
  private version = 0;

  change(version: number, code: number): void {
    this.distances.push(version - this.version);
    this.codes.push(code);
    this.version = version;
  }

  /** Encodes the difference from the previous integer, and advances it: the code must then be recorded. */
  integerCode(value: number): number {
    const code = 2 * unsigned(value - this.integer);
    this.integer = value;
    return code;
  }
}

/** Records all states of one node as a tree of values, storing only the changes. */
export class StateHistory {
  /** The number of recorded changes of all values, by which the recorder limits the page's size. */
  changes = 0;
  /** The event of each recorded version. A change names its version, since most events concern other histories. */
  readonly events: number[] = [];
  private readonly texts: StringTable;
  private readonly root = new ValueNode();

  constructor(texts: StringTable) {
    this.texts = texts;
  }

  /**
   * Records the node's state from this event on. Events must ascend. An object with the same reference as
   * before is skipped with all that it contains, unless it is a list whose length has changed.
   */
  record(event: number, value: unknown): void {
    this.put(this.root, this.events.push(event) - 1, value, 0);
  }

  /**
   * Writes all values with their changes, but not {@link events}. `times` has the time of each event of the run.
   * `readHistory` in `decoded-state.ts` must read in the same order.
   */
  write(columns: HistoryColumns<ByteWriter>, times: readonly Micros[]): void {
    const versionTimes = this.events.map((event) => times[event] ?? 0);
    this.writeBranch(this.root, '', columns, versionTimes);
  }

  private writeBranch(
    { children, distances, codes }: ValueNode,
    key: string,
    columns: HistoryColumns<ByteWriter>,
    times: readonly Micros[],
  ): void {
    const timed = withoutTime(codes, distances, times);
    columns.keys.number(this.texts.numberOf(key));
    columns.parts.number(children.size);
    columns.counts.number(2 * codes.length + (timed === null ? 0 : 1));
    for (const distance of distances) columns.distances.number(distance);
    for (const code of timed ?? codes) columns.codes.number(code);
    for (const [name, child] of children) this.writeBranch(child, name, columns, times);
  }

  private put(branch: ValueNode, version: number, value: unknown, depth: number): void {
    if (typeof value === 'object' && value !== null) {
      if (depth < MAX_DEPTH) this.putObject(branch, version, value, depth);
      else this.putPlain(branch, version, '…');
    } else if (value === undefined || typeof value === 'function') this.end(branch, version);
    else this.putPlain(branch, version, value);
  }

  private putPlain(branch: ValueNode, version: number, value: unknown): void {
    if (branch.shape === PLAIN && Object.is(branch.last, value)) return;
    this.endChildren(branch, version);
    const isInteger = Number.isInteger(value) && Math.abs(value as number) < MAX_INTEGER;
    const code = isInteger
      ? branch.integerCode(value as number)
      : FIRST_TEXT + 2 * this.texts.numberOf(textOf(value));
    this.become(branch, PLAIN, version, code);
    branch.last = value;
  }

  private putObject(branch: ValueNode, version: number, value: object, depth: number): void {
    const isSame = branch.last === value;
    const items = listOf(value);
    if (isSame && (items === null || items.length === branch.length)) return;
    // Only texts are searched for secrets.
    if (items !== null && mayHoldText(items)) {
      this.putPlain(branch, version, `[${Array.from(items).slice(0, MAX_TEXT_LENGTH).join()}]`);
      return;
    }
    const shape = items === null ? OBJECT : LIST;
    if (branch.shape !== shape) {
      this.endChildren(branch, version);
      this.become(branch, shape, version, shape);
    }
    if (items !== null) this.putItems(branch, version, items, isSame ? branch.length : 0, depth + 1);
    else if (value instanceof Map) this.putFields(branch, version, fieldsOf(value), depth + 1);
    else this.putFields(branch, version, withoutForeignEntries(value), depth + 1);
    branch.last = value;
  }

  private putFields(
    branch: ValueNode,
    version: number,
    fields: Readonly<Record<string, unknown>>,
    depth: number,
  ): void {
    const keys = Object.keys(fields);
    if (!areSame(keys, branch.keys)) {
      for (const [name, child] of branch.children) if (!Object.hasOwn(fields, name)) this.end(child, version);
      branch.keys = keys;
      branch.fields = keys.map((name) => childOf(branch, name));
    }
    const values = Object.values(fields);
    for (let i = 0; i < values.length; i += 1)
      this.put(branch.fields[i] ?? missing('field'), version, values[i], depth);
  }

  private putItems(
    branch: ValueNode,
    version: number,
    items: ArrayLike<unknown>,
    from: number,
    depth: number,
  ): void {
    const count = Math.min(items.length, MAX_ITEMS);
    for (let i = from; i < count; i += 1) this.put(itemOf(branch, i), version, items[i] ?? null, depth);
    for (let i = count; i < Math.min(branch.length, MAX_ITEMS); i += 1) this.end(itemOf(branch, i), version);
    branch.length = items.length;
  }

  private end(branch: ValueNode, version: number): void {
    if (branch.shape === GONE) return;
    this.endChildren(branch, version);
    this.become(branch, GONE, version, GONE);
    branch.last = undefined;
  }

  private endChildren(branch: ValueNode, version: number): void {
    if (branch.shape !== OBJECT && branch.shape !== LIST) return;
    for (const child of branch.children.values()) this.end(child, version);
    branch.length = 0;
  }

  private become(branch: ValueNode, shape: ValueNode['shape'], version: number, code: number): void {
    branch.change(version, code);
    branch.shape = shape;
    this.changes += 1;
  }
}

function childOf(branch: ValueNode, name: string): ValueNode {
  const known = branch.children.get(name);
  if (known !== undefined) return known;
  const child = new ValueNode();
  branch.children.set(name, child);
  return child;
}

function itemOf(branch: ValueNode, index: number): ValueNode {
  return (branch.items[index] ??= childOf(branch, String(index)));
}

function areSame(keys: readonly string[], others: readonly string[]): boolean {
  if (keys.length !== others.length) return false;
  for (let i = 0; i < keys.length; i += 1) if (keys[i] !== others[i]) return false;
  return true;
}

/** Returns the items of an array, set or typed array, or null for any other object. */
function listOf(value: object): ArrayLike<unknown> | null {
  if (Array.isArray(value)) return value as readonly unknown[];
  if (value instanceof Set) return [...(value as ReadonlySet<unknown>)];
  return ArrayBuffer.isView(value) && !(value instanceof DataView) ? (value as Uint8Array) : null;
}

/**
 * A Raft log is a view of the first `length` items of an array that it shares. Any further ones have been truncated, or
 * belong to another log, such as that of an earlier run with the same initial state.
 */
function withoutForeignEntries(value: object): Readonly<Record<string, unknown>> {
  const fields = value as Readonly<Record<string, unknown>>;
  const { entries, length } = fields;
  return 'baseIndex' in fields &&
    Array.isArray(entries) &&
    typeof length === 'number' &&
    length < entries.length
    ? { ...fields, entries: entries.slice(0, length) }
    : fields;
}

/** Whether a list has enough bytes of characters in a row to hold a secret. */
function mayHoldText(items: ArrayLike<unknown>): boolean {
  for (let [i, run] = [0, 0]; i < Math.min(items.length, MAX_ITEMS); i += 1) {
    const item = items[i];
    run = typeof item === 'number' && item >= 32 && item <= 255 ? run + 1 : 0;
    if (run >= MIN_TEXT_BYTES) return true;
  }
  return false;
}

function fieldsOf(value: ReadonlyMap<unknown, unknown>): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Array.from(value, ([key, field]) => [textOf(key), field]));
}

function textOf(value: unknown): string {
  const isPlain = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  // `traceLine` can serialise any value, but needs an object around it.
  const text = isPlain ? String(value) : traceLine({ value }).slice('{"value":'.length, -1);
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;
}
