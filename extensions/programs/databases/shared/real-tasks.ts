import { ImpureProcessError } from '../../../../sim/index.ts';
import { runRealWork } from '../../runtime/real-work.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/**
 * A queue of work on a real server. Tasks run one at a time, and the program's simulation step waits for
 * them.
 */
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
        this.program.termination.failRun(toRunAbortError(error));
      });
  }

  /** As {@link add}, but the caller gets the result or the error. */
  result<T>(work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => this.add(() => work().then(resolve, reject)));
  }
}

/**
 * Converts an error in the simulator's own work with a server into one that ends the run without a verdict.
 */
export function toRunAbortError(error: unknown): ImpureProcessError {
  if (error instanceof ImpureProcessError) return error;
  const cause = error instanceof Error ? error : new Error(String(error));
  return new ImpureProcessError('call', cause.message, cause);
}
