import type { Micros } from '../../sim/index.ts';

/** A duration: `'500ms'`, `'1s'`, `'2min'`. */
export type Duration = `${number}${'ms' | 's' | 'min'}`;

const UNITS: Readonly<Record<string, Micros>> = { ms: 1000, s: 1_000_000, min: 60_000_000 };

/** Parses a duration to microseconds; null if it is malformed or zero. */
export function parseDurationMicros(duration: string): Micros | null {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|min)$/.exec(duration) ?? [];
  const micros = Math.round(Number(number) * (UNITS[unit] ?? 0));
  return micros > 0 ? micros : null;
}
