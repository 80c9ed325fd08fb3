/** The error for a program that cannot be loaded, because it does not exist or does not compile. */
export class ProgramError extends Error {
  /** The location of the error; lines and columns count from 1. Null if the cause is not in a file. */
  readonly position: { readonly file: string; readonly line?: number; readonly column?: number } | null;

  constructor(message: string, position: ProgramError['position']) {
    super(message);
    this.name = 'ProgramError';
    this.position = position;
  }
}

/**
 * The error for a mistake in a node's options or configuration that is detected only when the node starts.
 */
export class ConfigurationError extends ProgramError {
  constructor(message: string) {
    super(message, null);
  }
}
