import { measureTime } from '../../../sim/index.ts';
import type { EventTime } from '../../../sim/index.ts';
import type { Reporter } from '../cluster.ts';

/** Keeps the longest of several waits, for a measure that has only that one as its observation. */
export class LongestWait {
  private length = -1;
  private ends: readonly [began: EventTime, ended: EventTime] | null = null;

  add(began: EventTime, ended: EventTime): void {
    if (ended.at - began.at <= this.length) return;
    this.length = ended.at - began.at;
    this.ends = [began, ended];
  }

  /** Records the longest wait, if there has been one. */
  measure(report: Reporter, name: string): void {
    if (this.ends !== null) measureTime(report, name, ...this.ends);
  }
}
