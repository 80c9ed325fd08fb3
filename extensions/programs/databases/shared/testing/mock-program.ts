import { EventEmitter } from 'node:events';
import type { TracedAction } from '../../../../../sim/index.ts';
import { hasPendingRealWork, onRealWorkDone } from '../../../runtime/real-work.ts';

interface MockTimer {
  readonly due: number;
  callback: (() => void) | null;
}

/**
 * Takes the place of the `RunningProgram` of the node `db`, beside the nodes `ann` and `bob`. The test moves its clock,
 * and each random number is the lowest of its range.
 */
export class MockProgram {
  readonly name = 'db';
  readonly notes: unknown[] = [];
  readonly actions: TracedAction[] = [];
  readonly exitCodes: number[] = [];
  readonly process = new EventEmitter();
  readonly kernel = {
    now: 1000,
    event: 1,
    self: 0,
    nodes: ['db', 'ann', 'bob'],
    host: Object.assign(new Set([0]), { all: new Map() }),
    out: {} as Record<string, unknown>,
    ports: { established: [] as object[] },
    random: {
      int: (low: number, _high: number): number => low,
      chance: (): boolean => false,
      pick: <T>([first]: readonly T[]): T | undefined => first,
    },
    note: (note: unknown): void => void this.notes.push(note),
    after: (delay: number, callback: () => void): MockTimer => {
      const timer = { due: this.kernel.now + Math.max(0, delay), callback };
      this.timers.push(timer);
      return timer;
    },
  };
  readonly files = {
    disk: {
      isFull: false,
      syncMicros: (): number => 0,
      trace: (action: () => TracedAction): void => void this.actions.push(action()),
    },
  };
  readonly termination = {
    failRun: (error: Error): void => void this.failures.push(error),
    exit: (_process: unknown, code: number): void => void this.exitCodes.push(code),
  };
  private readonly failures: Error[] = [];
  private readonly timers: MockTimer[] = [];

  /** The time until each pending timer, the shortest first. */
  get delays(): readonly number[] {
    return this.pending.map(({ due }) => due - this.kernel.now);
  }

  /** Moves the clock, fires the timers on the way, and waits for the real work that they cause. Rejects if the run fails. */
  async advance(micros = 0): Promise<void> {
    const end = this.kernel.now + micros;
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve));
      while (hasPendingRealWork()) await new Promise<void>((resolve) => onRealWorkDone(resolve));
      const failure = this.failures.shift();
      if (failure !== undefined) throw failure;
      const [next] = this.pending;
      if (next === undefined || next.due > end) break;
      const { callback } = next;
      [this.kernel.now, next.callback] = [next.due, null];
      callback?.();
    }
    this.kernel.now = end;
  }

  private get pending(): readonly MockTimer[] {
    return this.timers.filter(({ callback }) => callback !== null).sort((a, b) => a.due - b.due);
  }
}
