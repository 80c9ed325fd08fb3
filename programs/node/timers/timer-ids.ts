import type { Timeout } from './timers.ts';

/** The timers of a program that have been used as numbers: they can be cancelled by these. */
export class TimerIds {
  private readonly timers: Timeout[] = [];

  idOf(timer: Timeout): number {
    const known = this.timers.indexOf(timer);
    return known >= 0 ? known + 1 : this.timers.push(timer);
  }

  timerOf(id: number): Timeout | undefined {
    return this.timers[id - 1];
  }
}
