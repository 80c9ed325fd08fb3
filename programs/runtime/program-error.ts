/** A program that cannot be loaded: it is not there, or it does not compile. */
export class ProgramError extends Error {
  /** Where that is said. Lines and columns count from 1. Null: it is the machine that lacks something. */
  readonly position: { readonly file: string; readonly line?: number; readonly column?: number } | null;

  constructor(message: string, position: ProgramError['position']) {
    super(message);
    this.name = 'ProgramError';
    this.position = position;
  }
}

/** A mistake in the options or the configuration of a node that shows only when it starts. */
export class ConfigurationError extends ProgramError {
  constructor(message: string) {
    super(message, null);
  }
}
