import { moment } from '../../primitives/clock/duration.ts';
import type { Micros } from '../../index.ts';

export { moment };

/** Formats an integer with thousands separators: `1,234,567`. */
export function count(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Returns the text with its first letter in upper case. */
export function capitalize(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;
}

/** Formats a count with its noun: `1 node`, `3 nodes`, `0 nodes`. */
export function formatCount(value: number, one: string, many: string = `${one}s`): string {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** Formats a number of occurrences: `once`, `14 times`. */
export function formatTimes(times: number): string {
  return times === 1 ? 'once' : `${count(times)} times`;
}

/** Formats an approximate number with three significant digits: `1.23 M`, `85.0 k`, `640`. */
export function formatApproximate(value: number): string {
  if (value >= 999_500_000) return `${toThreeDigits(value / 1e9)} G`;
  if (value >= 999_500) return `${toThreeDigits(value / 1e6)} M`;
  if (value >= 10_000) return `${toThreeDigits(value / 1e3)} k`;
  return value >= 100 ? count(Math.round(value)) : toThreeDigits(value);
}

/**
 * Formats a duration in milliseconds with at most two units: `0 ms`, `340 ms`, `1.25 s`, `5 min 30 s`, `2 h 5
 * min`.
 */
export function duration(milliseconds: number): string {
  if (milliseconds === 0) return '0 ms';
  if (milliseconds < 1) return `${Math.round(milliseconds * 1000)} µs`;
  if (milliseconds < 999.5) return `${trimZeros(toThreeDigits(milliseconds))} ms`;
  if (milliseconds < 59_995) return `${trimZeros(toThreeDigits(milliseconds / 1000))} s`;
  const seconds = Math.round(milliseconds / 1000);
  if (seconds < 3600) return twoUnits(Math.floor(seconds / 60), 'min', seconds % 60, 's');
  const minutes = Math.round(seconds / 60);
  return twoUnits(Math.floor(minutes / 60), 'h', minutes % 60, 'min');
}

/** Formats a duration in microseconds, like {@link duration}. */
export function durationOfMicros(micros: Micros): string {
  return duration(micros / 1000);
}

/** Formats a time of a run as minutes and seconds, rounded down: `0:20`, `12:03`. */
export function minuteAndSecond(micros: Micros): string {
  return moment(micros).replace(/\..*/, '');
}

/** Formats a fraction as a percentage: `5 %`, `0.5 %`, `100 %`. */
export function percentage(fraction: number): string {
  return `${trimZeros(toThreeDigits(fraction * 100))} %`;
}

/**
 * Formats `some / all` as a percentage with up to four decimals. It rounds down, so that `100 %` always means
 * all.
 */
export function exactPercentage(some: number, all: number): string {
  return `${trimZeros((Math.floor((some * 1_000_000) / all) / 10_000).toFixed(4))} %`;
}

function toThreeDigits(value: number): string {
  if (value === 0) return '0';
  if (value >= 99.95) return String(Math.round(value));
  return value >= 9.995 ? value.toFixed(1) : value.toFixed(2);
}

function trimZeros(number: string): string {
  return number.includes('.') ? number.replace(/\.?0+$/, '') : number;
}

function twoUnits(major: number, majorUnit: string, minor: number, minorUnit: string): string {
  return minor === 0 ? `${major} ${majorUnit}` : `${major} ${majorUnit} ${minor} ${minorUnit}`;
}
