/**
 * - `NO_LEADER`: nothing has been done. The cluster has no leader that can be reached, or too much to do: try again later.
 * - `UNKNOWN_OUTCOME`: the command may have been applied, or may still be.
 * - `COMMAND_FAILED`: the command is no plain data, or the state machine threw; its state is as it was.
 * - `CANNOT_START`: the settings, a file or a port have to be changed first.
 * - `HALTED`: the member has stopped by itself, because going on would be unsafe.
 * - `STOPPED`: the member has been stopped.
 */
export type RaftErrorCode =
  | 'NO_LEADER'
  | 'UNKNOWN_OUTCOME'
  | 'COMMAND_FAILED'
  | 'CANNOT_START'
  | 'HALTED'
  | 'STOPPED';

/** Why a member has not done what it was asked for, with what to do. */
export class RaftError extends Error {
  readonly code: RaftErrorCode;

  constructor(code: RaftErrorCode, message: string) {
    super(message);
    this.name = 'RaftError';
    this.code = code;
  }
}
