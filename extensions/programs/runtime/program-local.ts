import { program } from './current.ts';
import type { RunningProgram } from './running-program.ts';

/**
 * A variable that has a separate value for each start of a program, created on first use. The simulated Node
 * modules keep their state in such variables, so that the runtime does not depend on those modules.
 */
export class ProgramLocal<T> {
  private readonly create: (owner: RunningProgram) => T;
  private readonly isResetAtExit: boolean;

  /**
   * If `isResetAtExit` is set, the value is discarded when the process exits, although its machine may still
   * execute requests.
   */
  constructor(create: (owner: RunningProgram) => T, { isResetAtExit = false } = {}) {
    this.create = create;
    this.isResetAtExit = isResetAtExit;
  }

  /** Returns the variable's value for a program, by default the current one. */
  get(owner = program()): T {
    if (!owner.locals.has(this)) this.set(this.create(owner), owner);
    return owner.locals.get(this) as T;
  }

  set(value: T, owner = program()): void {
    if (this.isResetAtExit && !owner.locals.has(this))
      owner.termination.atEnd.add(() => owner.locals.delete(this));
    owner.locals.set(this, value);
  }
}
