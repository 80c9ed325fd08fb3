import { withRunTimes } from '../../sim/format/text/run-times.ts';
import { signed } from './encoding/byte-reader.ts';
import type { ByteReader } from './encoding/byte-reader.ts';
import { FIRST_TEXT, GONE, LIST, OBJECT } from './page-data.ts';

/** A plain value as the page shows it. Texts and other values that are no integers are texts here. */
export type PlainValue = string | number;

/** A value within the states of a node, from the beginning to the end of the run. */
export interface ValueHistory {
  readonly key: string;
  readonly parts: readonly ValueHistory[];
  /** The events after which it was something else, ascending. */
  readonly events: Int32Array;
  /** What it was then: `GONE`, `OBJECT`, `LIST`, or 0 where {@link ValueHistory.plain} has it. */
  readonly shapes: Uint8Array;
  readonly plain: readonly PlainValue[];
}

/** Reads what `StateHistory.write` has written. `times`: when each event happened. */
export function readHistory(
  states: ByteReader,
  codes: ByteReader,
  texts: readonly string[],
  times: ArrayLike<number>,
): ValueHistory {
  const key = texts[states.number()] ?? '';
  const partCount = states.number();
  const header = states.number();
  const [count, isTimed] = [Math.floor(header / 2), header % 2 === 1];
  const events = new Int32Array(count);
  const shapes = new Uint8Array(count);
  const plain: PlainValue[] = [];
  for (let i = 0, event = 0; i < count; i += 1) events[i] = event += states.number();
  let [integer, last] = [0, 0];
  for (let i = 0; i < count; i += 1) {
    const code = codes.number();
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
  const parts = Array.from({ length: partCount }, () => readHistory(states, codes, texts, times));
  return { key, parts, events, shapes, plain };
}

/** Position of the last change up to an event; −1: there was none yet. */
export function changeAt({ events }: ValueHistory, event: number): number {
  let [low, high] = [-1, events.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((events[middle] ?? 0) <= event) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Whether there is such a value after an event. */
export function isThere(value: ValueHistory, event: number): boolean {
  const at = changeAt(value, event);
  return at >= 0 && value.shapes[at] !== GONE;
}

/** A value in a state, found by its keys; null: there never was one. */
export function valueAt(value: ValueHistory, path: readonly string[]): ValueHistory | null {
  let found: ValueHistory | undefined = value;
  for (const key of path) found = found?.parts.find((part) => part.key === key);
  return found ?? null;
}

/** A plain value in words; null: there is none, or it has parts. */
export function plainAt(value: ValueHistory | null, event: number): string | null {
  if (value === null) return null;
  const at = changeAt(value, event);
  return at < 0 || value.shapes[at] !== 0 ? null : withRunTimes(String(value.plain[at]));
}

/** Longest text of data in a table; the state of its node has all of it. */
const BRIEF = 40;

/** A value in one line, such as `[1, 2]`; null: there is none. */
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
    if (text.length > BRIEF) return `${open}${text.slice(0, BRIEF - 2)}…`;
  }
  return `${open ?? ''}${text}${close ?? ''}`;
}

/** What the state of a node is called in a table where it is one value. */
export const WHOLE = 'state';

/** The facts that the system's words tell of a node, or else the fields of its state. */
export function factsAt(node: ValueHistory, event: number): ReadonlyMap<string, string> {
  const told = valueAt(node, ['facts']);
  const state = valueAt(node, ['state']);
  const facts = told !== null && told.parts.length > 0 ? told : state;
  const found = new Map<string, string>();
  if (facts === null) return found;
  const isObject = facts.shapes[changeAt(facts, event)] === OBJECT;
  for (const part of isObject ? facts.parts : [{ ...facts, key: WHOLE }]) {
    const text = briefAt(part, event);
    if (text !== null) found.set(part.key, text);
  }
  return found;
}
