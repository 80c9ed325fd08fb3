/** Numeric ids of the timers that a program has converted to numbers, with which it can cancel them. */
export class TimerIds<T> {
  private readonly timers: T[] = [];

  idOf(timer: T): number {
    const known = this.timers.indexOf(timer);
    return known >= 0 ? known + 1 : this.timers.push(timer);
  }

  timerOf(id: number): T | undefined {
    return this.timers[id - 1];
  }
}
