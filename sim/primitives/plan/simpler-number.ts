import type { Micros } from '../clock/micros.ts';

/**
 * The granularities to which times are rounded, the coarsest first. A minute counts as no rounder than ten
 * seconds.
 */
const GRAINS: readonly Micros[] = [10_000_000, 1_000_000, 100_000, 10_000, 1_000, 100, 10];

/**
 * Yields rounder times near the given one, the roundest first, and rounded down before rounded up. It yields
 * nothing for a time that is already round.
 */
export function* rounderTimes(micros: Micros): Generator<Micros> {
  for (const grain of GRAINS) {
    if (micros % grain === 0) return;
    const below = micros - (micros % grain);
    if (below > 0) yield below;
    // Round up only if that adds at most 50 %.
    if (below + grain <= 1.5 * micros) yield below + grain;
  }
}

/** Yields integers from `min` up to just below `value`, halving the distance to `value` each time. */
export function* smallerNumbers(value: number, min: number): Generator<number> {
  for (let gap = value - min; gap > 0; gap = Math.floor(gap / 2)) yield value - gap;
}
