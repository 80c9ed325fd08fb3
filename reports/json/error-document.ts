/** The category of an error that prevented a result. */
export type ErrorKind =
  /** An option or an argument was wrong. */
  | 'usage'
  /** A scenario was not found or is wrong. */
  | 'scenario'
  /** A module that should define a system was not found or is wrong. */
  | 'system'
  /** A controller's configuration was not found or is wrong. */
  | 'configuration'
  /** A trace file was not found or is invalid. */
  | 'trace'
  /** A history of operations was not found or is invalid. */
  | 'history'
  /** A file or a directory could not be written. */
  | 'output'
  /** A replay diverged from its trace. */
  | 'divergence'
  /** Repeating a run gave a different result. */
  | 'nondeterminism'
  /** The user pressed Ctrl-C before there was a result. */
  | 'interrupted'
  /** A bug in Lockstep itself. */
  | 'internal';

/** The `--json` output of a command that failed with an error. */
export interface ErrorDocument {
  readonly schema: 1;
  readonly error: {
    readonly kind: ErrorKind;
    readonly message: string;
    readonly file?: string;
    /** The line of the error, counted from 1. */
    readonly line?: number;
    readonly column?: number;
    /** All errors of an invalid file in file order, including the first. */
    readonly errors?: readonly FileErrorDocument[];
  };
}

/** One error in an invalid file. */
export interface FileErrorDocument {
  readonly message: string;
  /** The line of the error, counted from 1. */
  readonly line: number;
  readonly column: number;
}
