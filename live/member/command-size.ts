/**
 * The most bytes of a command or a query, as JSON in UTF-8: 1 MiB. Heartbeats wait while an entry is encoded, sent and synced, so
 * that has to take much less than an election timeout.
 */
export const MAX_COMMAND_BYTES = 1_048_576;

/** A command or a query has more than {@link MAX_COMMAND_BYTES}. Nothing was sent, and to try again does not help. */
export class CommandTooLargeError extends RangeError {
  readonly code = 'COMMAND_TOO_LARGE';
  readonly bytes: number;

  constructor(what: string, bytes: number) {
    super(`a ${what} of ${bytes} bytes is above the limit of ${MAX_COMMAND_BYTES}: divide it into several`);
    this.name = 'CommandTooLargeError';
    this.bytes = bytes;
  }
}
