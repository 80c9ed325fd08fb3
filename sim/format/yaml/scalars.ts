import { isScalar } from 'yaml';
import { missing } from '../../primitives/values/missing.ts';
import { closestMatch } from '../../primitives/values/closest-match.ts';
import { writtenText } from './yaml-location.ts';
import type { Range } from './quantity.ts';
import { UNREADABLE } from './schema.ts';
import type { Schema } from './schema.ts';

/** Returns the schema of a string that matches `pattern` completely. */
export function text(expected: string, pattern: string, maxLength = 200): Schema<string> {
  const whole = new RegExp(`^(?:${pattern})$`, 'u');
  return {
    expected,
    read(node, location) {
      // YAML parses text that looks like a number as a number, so use the source text.
      const written = writtenText(node);
      if (written !== null && written.length <= maxLength && whole.test(written)) return written;
      location.report(node, { expected });
      return UNREADABLE;
    },
    print: (value) => value,
    jsonSchema: () => ({ type: 'string', pattern: `^(${pattern})$`, maxLength }),
  };
}

/** The schema of a boolean: `true` or `false`. */
export const booleanSchema: Schema<boolean> = {
  expected: 'true or false',
  read(node, location) {
    if (isScalar(node) && typeof node.value === 'boolean') return node.value;
    const written = writtenText(node);
    const intended =
      written === 'yes' || written === 'on' ? 'true' : written === 'no' || written === 'off' ? 'false' : null;
    const nearest = intended ?? (written === null ? null : closestMatch(written, ['true', 'false']));
    location.report(node, { expected: this.expected, nearest });
    return UNREADABLE;
  },
  print: (value) => value,
  jsonSchema: () => ({ type: 'boolean' }),
};

/** Returns the schema of a string from a fixed list. */
export function oneOf<const W extends string>(choices: readonly W[]): Schema<W> {
  const expected = choices.length === 1 ? (choices[0] ?? missing('choice')) : `one of ${choices.join(', ')}`;
  return {
    expected,
    read(node, location) {
      const written = writtenText(node);
      const choice = choices.find((known) => known === written);
      if (choice !== undefined) return choice;
      location.report(node, { expected, nearest: written === null ? null : closestMatch(written, choices) });
      return UNREADABLE;
    },
    print: (value) => value,
    jsonSchema: () => ({ enum: choices }),
  };
}

/** Returns the schema of an integer within inclusive bounds. */
export function count(min: number, max: number): Schema<number> {
  const expected = `a whole number from ${min} to ${max}`;
  return {
    expected,
    read(node, location) {
      const value = wholeNumber(writtenText(node));
      if (value !== null && value >= min && value <= max) return value;
      location.report(node, { expected });
      return UNREADABLE;
    },
    print: (value) => value,
    jsonSchema: () => ({ type: 'integer', minimum: min, maximum: max }),
  };
}

/** Returns the schema of an integer, or of a range such as `3..7` from which a seed draws one. */
export function countRange(min: number, max: number): Schema<Range> {
  const expected = `a whole number from ${min} to ${max}, or a range such as ${min}..${max}`;
  return {
    expected,
    read(node, location) {
      const written = writtenText(node);
      const cut = written?.indexOf('..') ?? -1;
      const from = wholeNumber(cut < 0 ? written : (written?.slice(0, cut) ?? null));
      const to = cut < 0 ? from : wholeNumber(written?.slice(cut + 2) ?? null);
      if (from !== null && to !== null && from > to) {
        location.report(node, { expected: 'a range with min at most max', nearest: `${to}..${from}` });
        return UNREADABLE;
      }
      if (from !== null && to !== null && from >= min && to <= max) return [from, to];
      location.report(node, { expected });
      return UNREADABLE;
    },
    print: ([from, to]) => (from === to ? from : `${from}..${to}`),
    jsonSchema: () => ({
      anyOf: [
        { type: 'integer', minimum: min, maximum: max },
        { type: 'string', pattern: '^\\d+(\\.\\.\\d+)?$' },
      ],
    }),
  };
}

/**
 * Parses plain decimal digits, or returns null. YAML's forms `1e3` and `0x10` are rejected, because they are
 * rarely intended.
 */
function wholeNumber(written: string | null): number | null {
  if (written === null || !/^-?\d{1,15}$/.test(written)) return null;
  return Number(written) + 0;
}
