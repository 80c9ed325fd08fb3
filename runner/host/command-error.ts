import type { ErrorDocument, ErrorKind, FileErrorDocument } from '../../reports/index.ts';

/** The position of an error in a file. Lines and columns are counted from 1. */
export interface FilePosition {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
}

/** An error that ends the command, with a one-sentence message for the user. */
export class CommandError extends Error {
  readonly kind: ErrorKind;
  readonly position: FilePosition | null;
  /** Further lines that help the user, each a sentence. */
  readonly notes: readonly string[];
  /** All errors of an invalid input file, as data. `notes` has them as text. */
  readonly mistakes: readonly FileErrorDocument[];

  constructor(
    kind: ErrorKind,
    message: string,
    more: {
      position?: FilePosition;
      notes?: readonly string[];
      mistakes?: readonly FileErrorDocument[];
      cause?: unknown;
    } = {},
  ) {
    super(message, { cause: more.cause });
    this.name = 'CommandError';
    this.kind = kind;
    this.position = more.position ?? null;
    this.notes = more.notes ?? [];
    this.mistakes = more.mistakes ?? [];
  }

  /** The same error with one more note. */
  withNote(note: string): CommandError {
    const { kind, message, position, notes, mistakes } = this;
    const known = { notes: [...notes, note], mistakes, cause: this };
    return new CommandError(kind, message, position === null ? known : { ...known, position });
  }

  /** The error as `--json` shows it. */
  document(): ErrorDocument {
    const { kind, mistakes, position } = this;
    if (mistakes.length > 0) {
      return { schema: 1, error: { kind, message: this.message, ...position, errors: mistakes } };
    }
    const message = [this.message, ...this.notes].join('\n');
    return { schema: 1, error: { kind, message, ...position } };
  }

  /** The error as a line for a terminal: `file:line:column: message`, as editors can follow it. */
  line(): string {
    if (this.position === null) return this.message;
    const { file, line, column } = this.position;
    return `${[file, line, column].filter((part) => part !== undefined).join(':')}: ${this.message}`;
  }
}

/** Returns the message of any thrown value, without its stack. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Node's message without its code and its system call: `permission denied`. */
export function reasonOf(error: unknown): string {
  const message = messageOf(error);
  return /^[A-Z]+: ([^,]*),/.exec(message)?.[1] ?? message;
}

/** Converts any thrown value to a {@link CommandError}. Unknown errors become internal errors. */
export function asCommandError(error: unknown): CommandError {
  if (error instanceof CommandError) return error;
  return new CommandError('internal', `internal error in Lockstep: ${messageOf(error)}`, { cause: error });
}
