import type { Stream } from '../../../sim/index.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';

/** The number of steps in which a fraction between 0 and 1 is drawn. */
const MILLION = 1_000_000;

/**
 * Draws a value from the range that the file states, or else calls `otherwise` for the default or the swarm's
 * value.
 */
export function statedOr(stream: Stream, stated: Range | undefined, otherwise: () => number): number {
  return stated === undefined ? otherwise() : intIn(stream, stated);
}

/** Draws an integer from an inclusive range. */
export function intIn(stream: Stream, [min, max]: Range): number {
  return min === max ? min : stream.int(min, max);
}

/** Draws a fraction from a range, in steps of a millionth. */
export function shareIn(stream: Stream, [min, max]: Range): number {
  if (min === max) return min;
  return stream.int(Math.round(min * MILLION), Math.round(max * MILLION)) / MILLION;
}

/** Draws a duration from `low` to `high` times `unit`, in whole microseconds and at least 1. */
export function drawMultiple(stream: Stream, unit: number, low: number, high: number): number {
  return Math.max(1, stream.int(Math.round(unit * low), Math.round(unit * high)));
}

/** Returns a table's weights in the order of `keys`. A missing key has weight 0. */
export function weightsOf<W extends string>(
  keys: readonly W[],
  table: Readonly<Partial<Record<W, number>>>,
): readonly (readonly [word: W, weight: number])[] {
  return keys.map((key) => [key, table[key] ?? 0]);
}

/** Picks one of several strings, with a probability proportional to its weight. */
export function pickWeighted<const W extends string>(
  stream: Stream,
  weights: readonly (readonly [word: W, weight: number])[],
): W {
  return stream.weighted(weights);
}

/** Picks one of several ranges, with a probability proportional to its weight. */
export function pickRange(
  stream: Stream,
  choices: readonly { readonly range: Range; readonly weight: number }[],
): Range {
  return stream.weighted(choices.map(({ range, weight }) => [range, weight] as const));
}
