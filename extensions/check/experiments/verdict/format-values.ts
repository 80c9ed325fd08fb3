import { isDeepStrictEqual } from 'node:util';
import { hideByPosition, maskWhole } from '../../../../platform/secrets/secrets.ts';
import { JSON_NULL } from '../state/exact-values.ts';
import { GENERATED, TIME } from './generated-values.ts';

const MAX_VALUE_LENGTH = 40;
/** An excerpt starts this many characters before the first difference. */
const CONTEXT = 12;

/** Formats a value that is given as JSON. A long one is cut off. */
export function formatValue(json: string, from = 0): string {
  if (json === JSON.stringify(TIME)) return 'set';
  if (json === JSON.stringify(GENERATED)) return 'a new value';
  if (json === JSON.stringify(JSON_NULL)) return "JSON's null";
  const text = json
    .replace(/^"<time (.*)>"$/, '$1')
    .replace(/^"(-?\d+(?:\.\d+)?)"$/, '$1')
    .replace(/^"(.*)"$/s, "'$1'");
  return excerpt(text, from);
}

/** Masks a value, which is given as JSON, as if it stood beside the name of its column or field. */
export function maskedAs(name: string, json: string): string {
  const label = `${name.replace(/\W/g, '_')}:`;
  return hideByPosition(label + json).slice(label.length);
}

/** Returns a part of a long text that starts shortly before the index `from`. */
export function excerpt(whole: string, from: number): string {
  const text = maskWhole(whole);
  if (text.length <= MAX_VALUE_LENGTH) return text;
  const start = Math.max(0, Math.min(from - CONTEXT, text.length - MAX_VALUE_LENGTH));
  const end = start + MAX_VALUE_LENGTH;
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
}

/** The index of the first character in which two texts differ. */
export function firstDifference(one: string, other: string): number {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at += 1;
  return at;
}

/** The part of a value that a report shows. */
export interface Focus {
  /** The path of the part, such as `.items[2].price`. It is empty for the whole value. */
  readonly path: string;
  /** Formats that part of a value, which is given as JSON. */
  format(this: void, json: string): string;
}

const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Finds the part in which two values differ, unless both are short enough to be shown whole. `column` holds them. */
export function focusOn(oneJson: string, otherJson: string, column = ''): Focus {
  const keys: string[] = [];
  let path = '';
  let [one, other] = [JSON.parse(oneJson) as unknown, JSON.parse(otherJson) as unknown];
  const isLong = (): boolean =>
    [one, other].some((each) => (JSON.stringify(each) ?? '').length > MAX_VALUE_LENGTH);
  let countsItems = false;
  while (isLong() && isContainer(one) && isContainer(other)) {
    const [a, b] = [one, other];
    countsItems = Array.isArray(a) && Array.isArray(b) && a.length !== b.length;
    const key = Object.keys({ ...a, ...b }).find((each) => !isDeepStrictEqual(a[each], b[each]));
    if (countsItems || key === undefined) break;
    keys.push(key);
    path += Array.isArray(a) ? `[${key}]` : `.${key}`;
    [one, other] = [a[key], b[key]];
  }
  const from = firstDifference(JSON.stringify(one) ?? '', JSON.stringify(other) ?? '');
  return {
    path,
    format(json) {
      const part = keys.reduce<unknown>(
        (value, key) => (isContainer(value) ? value[key] : undefined),
        JSON.parse(json),
      );
      if (part === undefined) return 'absent';
      if (countsItems && Array.isArray(part)) return `a list of ${part.length}`;
      return formatValue(maskedAs(keys.at(-1) ?? column, JSON.stringify(part)), from);
    },
  };
}
