import { ImpureProcessError } from '../../sim/index.ts';

/** A failure of Lockstep itself while it serves a program. Like its base class, it ends the run without a verdict. */
export class BoundaryError extends ImpureProcessError {
  constructor(message: string, cause: Error) {
    super('call', message, cause);
    this.name = 'BoundaryError';
  }
}
