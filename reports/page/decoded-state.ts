import { withRunTimes } from '../../sim/format/text/run-times.ts';
import { signed } from './encoding/byte-reader.ts';
import type { ByteReader } from './encoding/byte-reader.ts';
import { FIRST_TEXT, GONE, LIST, OBJECT } from './page-data.ts';
import type { HistoryColumns } from './page-data.ts';

/**
 * A scalar in a node's state, as the HTML report shows it. Anything that is not an integer is stored as a
 * string.
 */
export type PlainValue = string | number;

/** The history of one value within a node's state, over the whole run. */
export interface ValueHistory {
  readonly key: string;
  /** Every field or item that the value has ever had; see {@link existsAt}. An item's key is its index. */
  readonly parts: readonly ValueHistory[];
  /** The numbers of the events that changed the value, ascending. */
  readonly events: Int32Array;
  /**
   * The value's type after each change: `GONE`, `OBJECT`, `LIST`, or 0 for a scalar, which is in
   * {@link ValueHistory.plain}.
   */
  readonly shapes: Uint8Array;
  /** The scalar after each change, or '' if there is none. It is parallel to `events` and `shapes`. */
  readonly plain: readonly PlainValue[];
}

/** Reads a history that `StateHistory.write` has written. `versions` has its events, and `times` the time of each event. */
export function readHistory(
  columns: HistoryColumns<ByteReader>,
  texts: readonly string[],
  versions: readonly number[],
  times: ArrayLike<number>,
): ValueHistory {
  const key = texts[columns.keys.number()] ?? '';
  const partCount = columns.parts.number();
  const header = columns.counts.number();
  const [count, isTimed] = [Math.floor(header / 2), header % 2 === 1];
  const events = new Int32Array(count);
  const shapes = new Uint8Array(count);
  const plain: PlainValue[] = [];
  for (let i = 0, version = 0; i < count; i += 1) {
    version += columns.distances.number();
    events[i] = versions[version] ?? 0;
  }
  let [integer, last] = [0, 0];
  for (let i = 0; i < count; i += 1) {
    const code = columns.codes.number();
    const isShape = code === GONE || code === OBJECT || code === LIST;
    shapes[i] = isShape ? code : 0;
    if (code % 2 === 0) {
      // See `withoutTime`.
      const now = isTimed ? (times[events[i] ?? 0] ?? 0) : 0;
      integer += signed(code / 2) + now - last;
      last = now;
      plain.push(integer);
    } else plain.push(isShape ? '' : (texts[(code - FIRST_TEXT) / 2] ?? ''));
  }
  const parts = Array.from({ length: partCount }, () => readHistory(columns, texts, versions, times));
  return { key, parts, events, shapes, plain };
}

/** Returns the index of the value's last change at or before an event, or −1 if there is none. */
export function changeAt({ events }: ValueHistory, event: number): number {
  let [low, high] = [-1, events.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((events[middle] ?? 0) <= event) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Whether the value exists after an event. */
export function existsAt(value: ValueHistory, event: number): boolean {
  const at = changeAt(value, event);
  return at >= 0 && value.shapes[at] !== GONE;
}

/** Returns the history of the nested value at a path of keys, or null if it never existed. */
export function valueAt(value: ValueHistory, path: readonly string[]): ValueHistory | null {
  let found: ValueHistory | undefined = value;
  for (const key of path) found = found?.parts.find((part) => part.key === key);
  return found ?? null;
}

/** Returns a scalar value after an event as text, or null if it does not exist or is an object or a list. */
export function plainAt(value: ValueHistory | null, event: number): string | null {
  if (value === null) return null;
  const at = changeAt(value, event);
  return at < 0 || value.shapes[at] !== 0 ? null : withRunTimes(String(value.plain[at]));
}

/** The maximum length of a value in a table cell. The node's state tree shows the whole value. */
const MAX_BRIEF_LENGTH = 40;

/** Formats a value after an event as one short line, such as `[1, 2]`. Returns null if it does not exist. */
export function briefAt(value: ValueHistory, event: number): string | null {
  const at = changeAt(value, event);
  const shape = at < 0 ? GONE : value.shapes[at];
  if (shape === GONE) return null;
  if (shape === 0) return withRunTimes(String(value.plain[at]));
  const [open, close] = shape === LIST ? '[]' : '{}';
  let text = '';
  for (const part of value.parts) {
    const brief = briefAt(part, event);
    if (brief === null) continue;
    text += `${text === '' ? '' : ', '}${shape === LIST ? '' : `${part.key}: `}${brief}`;
    if (text.length > MAX_BRIEF_LENGTH) return `${open}${text.slice(0, MAX_BRIEF_LENGTH - 2)}…`;
  }
  return `${open ?? ''}${text}${close ?? ''}`;
}

/** The column name for a node's state that is a single value rather than an object. */
export const SCALAR_STATE_KEY = 'state';

/** Whether the system's formatters give a node fields for the tables. */
export function hasFormattedFields(node: ValueHistory): boolean {
  return (valueAt(node, ['facts'])?.parts.length ?? 0) > 0;
}

/**
 * Returns a node's table columns after an event: the fields from the system's `state` formatter, or else the
 * fields of its raw state.
 */
export function factsAt(node: ValueHistory, event: number): ReadonlyMap<string, string> {
  const formatted = valueAt(node, ['facts']);
  const state = valueAt(node, ['state']);
  const facts = formatted !== null && formatted.parts.length > 0 ? formatted : state;
  const found = new Map<string, string>();
  if (facts === null) return found;
  const isObject = facts.shapes[changeAt(facts, event)] === OBJECT;
  for (const part of isObject ? facts.parts : [{ ...facts, key: SCALAR_STATE_KEY }]) {
    const text = briefAt(part, event);
    if (text !== null) found.set(part.key, text);
  }
  return found;
}

/** A scalar that an event has changed. Null stands for one that does not exist. */
export interface ValueChange {
  readonly path: readonly string[];
  readonly was: string | null;
  readonly is: string | null;
}

/** Returns the scalars within a value that an event has changed. A part that it has added or removed counts as one. */
export function changesAt(
  value: ValueHistory,
  event: number,
  path: readonly string[] = [],
): readonly ValueChange[] {
  if (value.events[changeAt(value, event)] !== event)
    return existsAt(value, event)
      ? value.parts.flatMap((part) => changesAt(part, event, [...path, part.key]))
      : [];
  return [{ path, was: briefAt(value, event - 1), is: briefAt(value, event) }];
}
