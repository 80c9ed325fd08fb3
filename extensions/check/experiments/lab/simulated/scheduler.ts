import type { Micros } from '../../../../../sim/index.ts';
import { currentProgramOrNull } from '../../../../programs/runtime/current.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';

/** Runs an action in a step of another program, at the same virtual time. It also runs if that program has exited. */
export function inStepOf(program: RunningProgram, action: () => void): void {
  const { kernel } = program;
  const from = currentProgramOrNull()?.kernel ?? kernel;
  kernel.timers.add(kernel.now, action, null, from.event);
  if (from.self !== kernel.self) from.out.wake?.(kernel.self);
}

/** Lets the script of a check, which is a program on a node of its own, wait on the virtual clock. */
export class Scheduler {
  readonly program: RunningProgram;
  private readonly clock: () => Micros;
  private waiting: { readonly isMet: () => boolean; readonly resume: () => void } | null = null;

  constructor(program: RunningProgram, clock: () => Micros) {
    this.program = program;
    this.clock = clock;
  }

  get now(): Micros {
    return this.clock();
  }

  sleep(time: Micros): Promise<void> {
    return new Promise((resolve) => {
      this.program.kernel.after(time, resolve);
    });
  }

  /** Waits for a condition, which is tested at each {@link notify}. Returns whether it was met before the timeout. */
  async waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean> {
    if (isMet()) return true;
    await new Promise<void>((resume) => {
      const timer = this.program.kernel.after(timeout, resume);
      this.waiting = {
        isMet,
        resume() {
          timer.callback = null;
          resume();
        },
      };
    });
    this.waiting = null;
    return isMet();
  }

  /** Tests the condition of {@link waitUntil} again. It can be called in a step of any program. */
  notify(): void {
    const { waiting } = this;
    if (waiting?.isMet() !== true) return;
    this.waiting = null;
    inStepOf(this.program, waiting.resume);
  }

  /** Runs `work` in a step of another program, and returns its result to the script. */
  runOn<T>(program: RunningProgram, work: () => T | Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const run = async (): Promise<T> => work();
      inStepOf(program, () => {
        run().then(
          (result) => inStepOf(this.program, () => resolve(result)),
          (error: Error) => inStepOf(this.program, () => reject(error)),
        );
      });
    });
  }
}
