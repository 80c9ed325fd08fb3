import { missing } from '../../primitives/values/missing.ts';
import { DURATION_PATTERN, formatDuration, parseDuration } from '../../index.ts';
import type { Micros } from '../../index.ts';
import { writtenText } from './yaml-location.ts';
import { UNREADABLE } from './schema.ts';
import type { Schema } from './schema.ts';

/** The syntax of a number with a unit, such as a duration or a percentage. */
export interface Quantity {
  /** A description of the valid values for error messages, such as `a duration such as 200ms`. */
  readonly expected: string;
  /** Parses a text. Returns null if it is invalid. */
  parse(text: string): number | null;
  print(value: number): string;
  /** A regular expression, without anchors, for the accepted texts. */
  readonly pattern: string;
  /** The unit to suggest if a number is written without one. */
  readonly unit: string;
  /**
   * Suggests a correction for a bare number in another notation, such as `5%` for `0.05`. Returns null if
   * only the unit is missing.
   */
  readonly suggest?: (text: string) => string | null;
}

/** An inclusive range; both ends are equal where a single value was written. */
export type Range = readonly [min: number, max: number];

/** The syntax of durations: Go's notation, parsed to a non-negative integer of microseconds. */
export const durations: Quantity = {
  expected: 'a duration with its unit, not negative, such as 200ms, 1.5s or 1m30s',
  parse: parseDuration,
  print: formatDuration,
  pattern: DURATION_PATTERN,
  unit: 's',
};

/** The syntax of percentages, which are parsed to fractions from 0 to 1. */
export const percentages: Quantity = {
  expected: 'a share from 0% to 100%',
  parse(text) {
    const match = /^(\d{1,3}(?:\.\d{1,6})?)%$/.exec(text);
    // Parse `2.5e-2` instead of dividing 2.5 by 100, which may not give the nearest double.
    const value = match === null ? null : Number(`${match[1] ?? missing('digits')}e-2`);
    return value === null || value > 1 ? null : value;
  },
  // 0.07 * 100 is not exactly 7. Twelve significant digits remove that error, and exceed what a file can
  // state.
  print: (value) => `${Number((value * 100).toPrecision(12))}%`,
  pattern: '\\d{1,3}(\\.\\d{1,6})?%',
  unit: '%',
  /** A bare number such as `0.05` is taken to be a fraction. */
  suggest: (text) => (/^0?\.\d*[1-9]\d*$/.test(text) ? percentages.print(Number(text)) : null),
};

/** The syntax of clock drift in parts per million. A negative value is a slow clock. */
export const partsPerMillion: Quantity = {
  expected: 'a clock error of at most 100000ppm, in whole parts per million, such as 500ppm',
  parse(text) {
    const match = /^([+-]?\d{1,6})ppm$/.exec(text);
    const value = match === null ? null : Number(match[1]);
    // Adding 0 turns the -0 of `-0ppm` into 0.
    return value === null || Math.abs(value) > 100_000 ? null : value + 0;
  },
  print: (value) => `${value}ppm`,
  pattern: '[+-]?\\d{1,6}ppm',
  unit: 'ppm',
};

/** The syntax of event rates, which are parsed to events per second. */
export const rates: Quantity = {
  expected: 'a rate of at most 1000/s, such as 5/s, 0.5/s or 30/m',
  parse(text) {
    const match = /^(\d{1,6}(?:\.\d{1,6})?)\/(s|m)$/.exec(text);
    if (match === null) return null;
    const value = match[2] === 's' ? Number(match[1]) : Number(match[1]) / 60;
    return value > 1000 ? null : value;
  },
  print(value) {
    const perSecond = Number(value.toPrecision(10));
    const perMinute = Number((value * 60).toPrecision(10));
    return Number(perSecond.toFixed(6)) === perSecond ? `${perSecond}/s` : `${perMinute}/m`;
  },
  pattern: '\\d{1,6}(\\.\\d{1,6})?/[sm]',
  unit: '/s',
};

const BYTES: readonly (readonly [name: string, bytes: number])[] = [
  ['GB/s', 1_000_000_000],
  ['MB/s', 1_000_000],
  ['kB/s', 1_000],
  ['B/s', 1],
];

/** The syntax of bandwidths, which are parsed to bytes per second. */
export const bandwidths: Quantity = {
  expected: 'a bandwidth from 1B/s to 100GB/s, such as 64kB/s or 10MB/s',
  parse(text) {
    const match = /^(\d{1,12})(B|kB|MB|GB)\/s$/.exec(text);
    if (match === null) return null;
    const unit = BYTES.find(([name]) => name === `${match[2] ?? missing('unit')}/s`)?.[1] ?? missing('unit');
    const value = Number(match[1]) * unit;
    return value < 1 || value > 100_000_000_000 ? null : value;
  },
  print(value) {
    const [name, unit] = BYTES.find(([, bytes]) => value % bytes === 0) ?? ['B/s', 1];
    return `${value / unit}${name}`;
  },
  pattern: '\\d{1,12}(B|kB|MB|GB)/s',
  unit: 'B/s',
};

/** Returns the schema of a single value of a quantity, within inclusive bounds. */
export function single(quantity: Quantity, bounds: Range = [-Infinity, Infinity]): Schema<number> {
  const expected = `${quantity.expected}${formatBounds(quantity, bounds)}`;
  return {
    expected,
    read(node, location) {
      const text = writtenText(node);
      const value = text === null ? null : quantity.parse(text);
      if (value !== null && value >= bounds[0] && value <= bounds[1]) return value;
      location.report(node, { expected, nearest: text === null ? null : withUnit(quantity, bounds, text) });
      return UNREADABLE;
    },
    print: (value) => quantity.print(value),
    jsonSchema: () => ({ type: 'string', pattern: `^${quantity.pattern}$` }),
  };
}

/** Returns the schema of a range `a..b` of a quantity. A single value stands for both ends. */
export function range(quantity: Quantity, bounds: Range = [-Infinity, Infinity]): Schema<Range> {
  const example = `${quantity.print(1)}..${quantity.print(1)}`;
  const expected = `${quantity.expected}${formatBounds(quantity, bounds)}, or a range a..b of these`;
  return {
    expected,
    read(node, location) {
      const text = writtenText(node);
      const ends = text === null ? null : parseRange(quantity, text);
      if (ends !== null && ends[0] > ends[1]) {
        const nearest = `${quantity.print(ends[1])}..${quantity.print(ends[0])}`;
        location.report(node, { expected: 'a range with min at most max', nearest });
        return UNREADABLE;
      }
      if (ends !== null && ends[0] >= bounds[0] && ends[1] <= bounds[1]) return ends;
      location.report(node, {
        expected,
        nearest: text === null ? null : rangeWithUnit(quantity, bounds, text),
      });
      return UNREADABLE;
    },
    print: ([min, max]) =>
      min === max ? quantity.print(min) : `${quantity.print(min)}..${quantity.print(max)}`,
    jsonSchema: () => ({
      type: 'string',
      pattern: `^${quantity.pattern}(\\.\\.${quantity.pattern})?$`,
      examples: [example],
    }),
  };
}

/** Returns the schema of a range of durations, with bounds in microseconds. */
export function durationRange(min: Micros, max: Micros): Schema<Range> {
  return range(durations, [min, max]);
}

function parseRange(quantity: Quantity, text: string): Range | null {
  const cut = text.indexOf('..');
  const min = quantity.parse(cut < 0 ? text : text.slice(0, cut));
  const max = cut < 0 ? min : quantity.parse(text.slice(cut + 2));
  return min === null || max === null ? null : [min, max];
}

/** Formats the bounds for an error message, if they are tighter than the quantity's own limits. */
function formatBounds(quantity: Quantity, [min, max]: Range): string {
  if (max < Infinity && quantity !== partsPerMillion) {
    return ` (from ${quantity.print(Math.max(min, 0))} to ${quantity.print(max)})`;
  }
  if (min <= 0) return '';
  return min === 1 ? ' (above 0)' : ` (at least ${quantity.print(min)})`;
}

/**
 * Suggests the text with its missing unit added. Returns null if the result would still be invalid or out of
 * bounds.
 */
function withUnit(quantity: Quantity, bounds: Range, text: string): string | null {
  const candidate = quantity.suggest?.(text) ?? `${text}${quantity.unit}`;
  const value = quantity.parse(text) === null ? quantity.parse(candidate) : null;
  return value !== null && value >= bounds[0] && value <= bounds[1] ? candidate : null;
}

function rangeWithUnit(quantity: Quantity, bounds: Range, text: string): string | null {
  const cut = text.indexOf('..');
  if (cut < 0) return withUnit(quantity, bounds, text);
  const last = text.slice(cut + 2);
  // In `50..200ms`, the first number takes the unit of the second.
  const unit = /^[\d.]*([^\d.].*)$/.exec(last)?.[1] ?? quantity.unit;
  const completed = [text.slice(0, cut), last]
    .map((end) => (/^[\d.]+$/.test(end) ? (quantity.suggest?.(end) ?? `${end}${unit}`) : end))
    .join('..');
  const ends = completed === text ? null : parseRange(quantity, completed);
  return ends !== null && ends[0] >= bounds[0] && ends[1] <= bounds[1] ? completed : null;
}
