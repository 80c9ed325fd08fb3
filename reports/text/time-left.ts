import { duration } from '../../sim/format/text/number-format.ts';

/** Formats an estimate of the remaining time, such as `5 s left`. */
export function formatLeft(milliseconds: number): string {
  return `${duration(Math.max(1, Math.round(milliseconds / 1000)) * 1000)} left`;
}
