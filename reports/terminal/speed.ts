import type { RunReport } from '../run/run-report.ts';
import { count, duration, formatApproximate } from '../../sim/format/text/number-format.ts';

/** Formats a run's speed, in events per second and as a multiple of real time. */
export function formatRunSpeed({ result, realMs }: Pick<RunReport, 'result' | 'realMs'>): string {
  return formatSpeed(result.events, result.virtualMicros / 1000, realMs);
}

/**
 * Formats an event count and its wall-clock time, with the events per second and the multiple of real time.
 */
export function formatSpeed(events: number, virtualMs: number, realMs: number): string {
  const seconds = Math.max(realMs, 0.001) / 1000;
  const rate = `${formatApproximate(events / seconds)} events/s`;
  const ratio = `${formatApproximate(virtualMs / 1000 / seconds)} × real time`;
  return `${count(events)} events in ${duration(realMs)}: ${rate}, ${ratio}`;
}
