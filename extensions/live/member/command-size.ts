/**
 * Max size of a command or query, as UTF-8 JSON: 1 MiB. Heartbeats wait while an entry is encoded, sent and synced, so
 * that must take much less than an election timeout.
 */
export const MAX_COMMAND_BYTES = 1_048_576;

/** Thrown for a command or query above {@link MAX_COMMAND_BYTES}. Nothing was sent, and a retry does not help. */
export class CommandTooLargeError extends RangeError {
  readonly code = 'COMMAND_TOO_LARGE';
  readonly bytes: number;

  constructor(what: string, bytes: number) {
    super(`a ${what} of ${bytes} bytes is above the limit of ${MAX_COMMAND_BYTES}: split it`);
    this.name = 'CommandTooLargeError';
    this.bytes = bytes;
  }
}
