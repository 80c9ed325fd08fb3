/**
 * Thrown when a process does something that a pure state machine must not do. It is a programming error and
 * not a behaviour of the node, so the run ends without a verdict. The error's `cause` has the stack trace
 * within the process.
 */
export class ImpureProcessError extends Error {
  /**
   * `call`: the process used a clock or randomness, or a program used an API that is not simulated. `change`:
   * it mutated a value in place.
   */
  readonly kind: 'call' | 'change';

  constructor(kind: 'call' | 'change', message: string, cause: Error) {
    super(message, { cause });
    this.name = 'ImpureProcessError';
    this.kind = kind;
  }
}
