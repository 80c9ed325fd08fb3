import { shellQuote } from '../../../reports/shell.ts';
import type { Scalar } from '../../../sim/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';

/**
 * Parses the value of `--initial`: a JSON number, `true`, `false`, `null` or `nil`. Anything else is a
 * string.
 */
export function initialValue(text: string): Scalar {
  if (text === 'nil') return null;
  const value = parseOrKeep(text);
  const isRounded = typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER;
  if ((typeof value !== 'object' || value === null) && !isRounded) return value;
  const expected = 'a number from −(2^53−1) to 2^53−1, true, false, nil or a string';
  throw new CommandError('usage', `--initial takes ${expected}, not '${text}'`);
}

/** Formats a value as an `--initial` option for a shell. */
export function initialOption(value: Scalar): string {
  const isPlain = typeof value === 'string' && parseOrKeep(value) === value && value !== 'nil';
  return `--initial=${shellQuote(isPlain ? value : JSON.stringify(value))}`;
}

function parseOrKeep(text: string): Scalar | object {
  try {
    return JSON.parse(text) as Scalar | object;
  } catch {
    return text;
  }
}
