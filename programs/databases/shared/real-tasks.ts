import { ImpureProcessError } from '../../../sim/index.ts';
import { runRealWork } from '../../runtime/real-work.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** What a real server does for a program: one thing after the other, and the step waits for it. */
export class RealTasks {
  private readonly program: RunningProgram;
  private work: Promise<void> = Promise.resolve();

  constructor(program: RunningProgram) {
    this.program = program;
  }

  add(work: () => Promise<void>): void {
    this.work = this.work
      .then(() => runRealWork(work))
      .catch((error: unknown) => {
        this.program.termination.failRun(asRefusal(error));
      });
  }

  /** As {@link add}, but the caller gets the result or the error. */
  result<T>(work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => this.add(() => work().then(resolve, reject)));
  }
}

/** No verdict follows from an error of the simulator's own work with the server. */
export function asRefusal(error: unknown): ImpureProcessError {
  if (error instanceof ImpureProcessError) return error;
  const cause = error instanceof Error ? error : new Error(String(error));
  return new ImpureProcessError('call', cause.message, cause);
}
