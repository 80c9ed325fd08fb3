import type { Timeout } from './timers.ts';

/** Numeric ids of the timers that a program has converted to numbers, with which it can cancel them. */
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
