import { duration } from '../../sim/format/text/number-format.ts';

/** How long work takes from now on. */
export function formatLeft(milliseconds: number): string {
  return `${duration(Math.max(1, Math.round(milliseconds / 1000)) * 1000)} left`;
}
