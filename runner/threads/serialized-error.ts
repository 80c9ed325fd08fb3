import type { ErrorKind, FileErrorDocument } from '../../reports/index.ts';
import type { FilePosition } from '../host/command-error.ts';
import { CommandError } from '../host/command-error.ts';

/**
 * A {@link CommandError} as plain data, because an error loses its class when it is copied between threads.
 */
export interface SerializedError {
  readonly kind: ErrorKind;
  readonly message: string;
  readonly position: FilePosition | null;
  readonly notes: readonly string[];
  readonly mistakes: readonly FileErrorDocument[];
  /** The stack trace of the error's cause, if it has one. */
  readonly stack: string | null;
}

/** Converts an error to plain data that can be sent to another thread. */
export function serializeError({
  kind,
  message,
  position,
  notes,
  mistakes,
  cause,
}: CommandError): SerializedError {
  const stack = cause instanceof Error ? (cause.stack ?? null) : null;
  return { kind, message, position, notes, mistakes, stack };
}

/** Restores an error from its plain data. */
export function deserializeError({
  kind,
  message,
  position,
  notes,
  mistakes,
  stack,
}: SerializedError): CommandError {
  const more = position === null ? { notes, mistakes } : { position, notes, mistakes };
  if (stack === null) return new CommandError(kind, message, more);
  const cause = new Error(message);
  cause.stack = stack;
  return new CommandError(kind, message, { ...more, cause });
}
