import { traceLine } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import { unsigned } from './encoding/byte-writer.ts';
import type { ByteWriter } from './encoding/byte-writer.ts';
import type { StringTable } from './encoding/string-table.ts';
import { withoutTime } from './encoding/time-codes.ts';
import { FIRST_TEXT, GONE, LIST, OBJECT } from './page-data.ts';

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
  /**
   * The changes as a flat list of pairs: the number of events since the previous change, and the new value's
   * code.
   */
  readonly changes: number[] = [];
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
  /** The last recorded integer and the event of the last change. Both are stored as differences. */
  private integer = 0;
  private event = 0;

  change(event: number, code: number): void {
    this.changes.push(event - this.event, code);
    this.event = event;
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
    this.put(this.root, event, value, 0);
  }

  /**
   * Writes each value's key, number of children and change events to `out`, and its new values to `codes`.
   * `times` has the time of each event. `readHistory` in `decoded-state.ts` must read in the same order.
   */
  write(out: ByteWriter, codes: ByteWriter, times: readonly Micros[]): void {
    this.writeBranch(this.root, '', [out, codes], times);
  }

  private writeBranch(
    { children, changes }: ValueNode,
    key: string,
    columns: readonly [ByteWriter, ByteWriter],
    times: readonly Micros[],
  ): void {
    const [out, codeColumn] = columns;
    const codes = changes.filter((_, i) => i % 2 === 1);
    const distances = changes.filter((_, i) => i % 2 === 0);
    const timed = withoutTime(codes, distances, times);
    out.number(this.texts.numberOf(key));
    out.number(children.size);
    out.number(2 * codes.length + (timed === null ? 0 : 1));
    for (const distance of distances) out.number(distance);
    for (const code of timed ?? codes) codeColumn.number(code);
    for (const [name, child] of children) this.writeBranch(child, name, columns, times);
  }

  private put(branch: ValueNode, event: number, value: unknown, depth: number): void {
    if (typeof value === 'object' && value !== null) {
      if (depth < MAX_DEPTH) this.putObject(branch, event, value, depth);
      else this.putPlain(branch, event, '…');
    } else if (value === undefined || typeof value === 'function') this.end(branch, event);
    else this.putPlain(branch, event, value);
  }

  private putPlain(branch: ValueNode, event: number, value: unknown): void {
    if (branch.shape === PLAIN && Object.is(branch.last, value)) return;
    this.endChildren(branch, event);
    const isInteger = Number.isInteger(value) && Math.abs(value as number) < MAX_INTEGER;
    const code = isInteger
      ? branch.integerCode(value as number)
      : FIRST_TEXT + 2 * this.texts.numberOf(textOf(value));
    this.become(branch, PLAIN, event, code);
    branch.last = value;
  }

  private putObject(branch: ValueNode, event: number, value: object, depth: number): void {
    const isSame = branch.last === value;
    const items = listOf(value);
    if (isSame && (items === null || items.length === branch.length)) return;
    // Only texts are searched for secrets.
    if (items !== null && mayHoldText(items)) {
      this.putPlain(branch, event, `[${Array.from(items).slice(0, MAX_TEXT_LENGTH).join()}]`);
      return;
    }
    const shape = items === null ? OBJECT : LIST;
    if (branch.shape !== shape) {
      this.endChildren(branch, event);
      this.become(branch, shape, event, shape);
    }
    if (items !== null) this.putItems(branch, event, items, isSame ? branch.length : 0, depth + 1);
    else if (value instanceof Map) this.putFields(branch, event, fieldsOf(value), depth + 1);
    else this.putFields(branch, event, value as Readonly<Record<string, unknown>>, depth + 1);
    branch.last = value;
  }

  private putFields(
    branch: ValueNode,
    event: number,
    fields: Readonly<Record<string, unknown>>,
    depth: number,
  ): void {
    for (const [name, child] of branch.children) if (!Object.hasOwn(fields, name)) this.end(child, event);
    for (const name of Object.keys(fields)) this.put(childOf(branch, name), event, fields[name], depth);
  }

  private putItems(
    branch: ValueNode,
    event: number,
    items: ArrayLike<unknown>,
    from: number,
    depth: number,
  ): void {
    const count = Math.min(items.length, MAX_ITEMS);
    for (let i = from; i < count; i += 1)
      this.put(childOf(branch, String(i)), event, items[i] ?? null, depth);
    for (let i = count; i < Math.min(branch.length, MAX_ITEMS); i += 1)
      this.end(childOf(branch, String(i)), event);
    branch.length = items.length;
  }

  private end(branch: ValueNode, event: number): void {
    if (branch.shape === GONE) return;
    this.endChildren(branch, event);
    this.become(branch, GONE, event, GONE);
    branch.last = undefined;
  }

  private endChildren(branch: ValueNode, event: number): void {
    if (branch.shape !== OBJECT && branch.shape !== LIST) return;
    for (const child of branch.children.values()) this.end(child, event);
    branch.length = 0;
  }

  private become(branch: ValueNode, shape: ValueNode['shape'], event: number, code: number): void {
    branch.change(event, code);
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

/** Returns the items of an array, set or typed array, or null for any other object. */
function listOf(value: object): ArrayLike<unknown> | null {
  if (Array.isArray(value)) return value as readonly unknown[];
  if (value instanceof Set) return [...(value as ReadonlySet<unknown>)];
  return ArrayBuffer.isView(value) && !(value instanceof DataView) ? (value as Uint8Array) : null;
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
