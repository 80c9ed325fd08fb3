import type { KeyValue } from '../../runner/backend/key-value.ts';
import type { VariedKey } from '../../runner/backend/run-request.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { roundStep } from '../../reports/campaign/histogram.ts';
import { formatDuration, parseDuration } from '../../sim/primitives/clock/duration.ts';
import type { RawOptions } from './raw-options.ts';

/** The max number of combinations that `--vary` compares. */
export const MAX_COMBINATIONS = 100;

/** A range without a step is divided into at most this many round steps. */
const DEFAULT_STEPS = 8;

/** Returns the keys that `--set` and `--objective` give values, as a field for spreading. */
export function keysOf({ set = [], objective = [] }: RawOptions): { readonly keys?: readonly KeyValue[] } {
  const objectives = objective.map((text) => {
    const { key, value } = keyValueOf('--objective', text, 'failoverMs.max=10s or outage=5s');
    return { key: `objectives.${key.includes('.') ? 'measures.' : ''}${key}`, value };
  });
  const keys = [...set.map((text) => keyValueOf('--set', text, 'base_timeout=3s')), ...objectives];
  return keys.length === 0 ? {} : { keys };
}

/**
 * Parses the arguments of `--vary`.
 *
 * @throws {CommandError} of kind `usage` if one is invalid, or if there are too many combinations
 */
export function variedKeysOf(texts: readonly string[]): readonly VariedKey[] {
  const varied = texts.map((text): VariedKey => {
    const { key, value } = keyValueOf('--vary', text, 'base_timeout=1s,2s or base_timeout=1s..3s:500ms');
    const items = itemsOf(value);
    if (items.includes('')) throw new CommandError('usage', `--vary ${text}: a value is missing`);
    // In a list, a range without a step is one value, from which each seed draws.
    const values = items.flatMap((item) => stepsOf(item, items.length === 1, `--vary ${text}`) ?? item);
    const repeated = values.find((each, at) => values.indexOf(each) !== at);
    if (repeated !== undefined) throw new CommandError('usage', `--vary ${text}: ${repeated} is given twice`);
    return { key, values };
  });
  const combinations = varied.reduce((product, { values }) => product * values.length, 1);
  if (combinations > MAX_COMBINATIONS)
    throw new CommandError(
      'usage',
      `--vary compares at most ${MAX_COMBINATIONS} combinations, and these are ${combinations}`,
    );
  return varied;
}

function keyValueOf(option: string, text: string, example: string): KeyValue {
  const at = text.indexOf('=');
  const [key, value] = [text.slice(0, Math.max(at, 0)).trim(), text.slice(at + 1).trim()];
  if (key.split('.').includes('') || value === '')
    throw new CommandError('usage', `${option} takes a key and a value, such as ${example}, not '${text}'`);
  return { key, value };
}

/** Splits a list at its commas, except for those in brackets. */
function itemsOf(list: string): string[] {
  const items = [''];
  let depth = 0;
  for (const sign of list) {
    if ('[{'.includes(sign)) depth += 1;
    if (']}'.includes(sign)) depth -= 1;
    if (sign === ',' && depth === 0) items.push('');
    else items[items.length - 1] += sign;
  }
  return items.map((item) => item.trim());
}

/** Numbers with a common unit, which `print` restores. */
interface Amounts {
  readonly numbers: readonly number[];
  readonly print: (number: number) => string;
}

/** Returns the values of a range `FROM..TO:STEP`, or null if the item is no range to be divided. */
function stepsOf(item: string, hasDefaultStep: boolean, option: string): readonly string[] | null {
  const [, first, last, stated] = /^(-?\d[^:]*?)\.\.([^:]*)(?::(.*))?$/.exec(item) ?? [];
  if (first === undefined || last === undefined || (stated === undefined && !hasDefaultStep)) return null;
  const amounts = amountsOf(
    [first, last, ...(stated === undefined ? [] : [stated])].map((text) => text.trim()),
  );
  const [from = 0, to = 0, given] = amounts?.numbers ?? [];
  if (amounts === null || from >= to || (given ?? 1) <= 0)
    throw new CommandError(
      'usage',
      `${option}: a range rises in one unit, by a positive step, such as 1s..3s:500ms`,
    );
  const areCounts = [first, last].every((text) => /^-?\d+$/.test(text));
  const step = given ?? Math.max(areCounts ? 1 : 0, roundStep((to - from) / DEFAULT_STEPS));
  const length = Math.floor((to - from) / step + 1e-9) + 1;
  if (length > MAX_COMBINATIONS)
    throw new CommandError(
      'usage',
      `${option}: a range has at most ${MAX_COMBINATIONS} values, and this has ${length}`,
    );
  const values = Array.from({ length }, (_, at) => amounts.print(from + at * step));
  // The user has named the end, but not a step that passes it by.
  return [...new Set(given === undefined ? [...values, amounts.print(to)] : values)];
}

function amountsOf(texts: readonly string[]): Amounts | null {
  const parts = texts.map((text) => /^(-?\d+(?:\.\d+)?)(\D*)$/.exec(text));
  const durations = texts.flatMap((text) => parseDuration(text) ?? []);
  if (durations.length === texts.length && parts.some((part) => part?.[2] !== ''))
    return { numbers: durations, print: (micros) => formatDuration(Math.round(micros)) };
  const unit = parts[0]?.[2];
  if (parts.some((part) => part === null || part[2] !== unit)) return null;
  // Twelve digits remove the rounding error of sums such as 0.1 + 0.2.
  return {
    numbers: parts.map((part) => Number(part?.[1])),
    print: (number) => `${Number(number.toPrecision(12))}${unit}`,
  };
}
