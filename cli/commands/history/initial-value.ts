import { shellQuote } from '../../../reports/index.ts';
import type { Scalar } from '../../../sim/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';

/** The value of `--initial`: what JSON reads as a number, true, false or null, or nil; anything else is a text. */
export function initialValue(text: string): Scalar {
  if (text === 'nil') return null;
  const value = parsed(text);
  const isRounded = typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER;
  if ((typeof value !== 'object' || value === null) && !isRounded) return value;
  const expected = 'a number from −(2^53−1) to 2^53−1, true, false, nil or a string';
  throw new CommandError('usage', `--initial takes ${expected}, not '${text}'`);
}

/** The option that says it again. */
export function initialOption(value: Scalar): string {
  const isPlain = typeof value === 'string' && parsed(value) === value && value !== 'nil';
  return `--initial=${shellQuote(isPlain ? value : JSON.stringify(value))}`;
}

function parsed(text: string): Scalar | object {
  try {
    return JSON.parse(text) as Scalar | object;
  } catch {
    return text;
  }
}
