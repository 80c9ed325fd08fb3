import type { Micros } from '../../../sim/index.ts';

/** The timers of a process, on the real clock. */
export class Timers {
  private readonly clock: () => Micros;
  private readonly fired: (timer: number) => void;
  private readonly armed = new Map<number, { readonly handle: NodeJS.Timeout; readonly due: Micros }>();

  constructor(clock: () => Micros, fired: (timer: number) => void) {
    this.clock = clock;
    this.fired = fired;
  }

  /** Sets or resets a timer to fire once, after a random delay in `[min, max]`. */
  set(timer: number, min: Micros, max: Micros): void {
    this.clear(timer);
    this.wait(timer, this.clock() + min + Math.floor(Math.random() * (max - min + 1)));
  }

  clear(timer: number): void {
    clearTimeout(this.armed.get(timer)?.handle);
    this.armed.delete(timer);
  }

  clearAll(): void {
    for (const { handle } of this.armed.values()) clearTimeout(handle);
    this.armed.clear();
  }

  /** Fires the timers that are due, the earliest first, without waiting for Node's event loop. */
  fireDue(): void {
    const now = this.clock();
    const overdue = [...this.armed].filter(([, { due }]) => due <= now);
    for (const [timer, setting] of overdue.sort(([, a], [, b]) => a.due - b.due)) {
      // An earlier timer may have set or cleared this one.
      if (this.armed.get(timer) !== setting) continue;
      this.clear(timer);
      this.fired(timer);
    }
  }

  private wait(timer: number, due: Micros): void {
    const handle = setTimeout(
      () => {
        // Node's timers can be a fraction of a millisecond early.
        if (this.clock() < due) {
          this.wait(timer, due);
          return;
        }
        this.armed.delete(timer);
        this.fired(timer);
      },
      Math.ceil((due - this.clock()) / 1000),
    );
    this.armed.set(timer, { handle, due });
  }
}
