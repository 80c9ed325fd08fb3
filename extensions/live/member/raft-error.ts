/**
 * The `code` of a {@link RaftError}.
 *
 * - `NO_LEADER`: nothing was done, because the cluster has no reachable leader or is overloaded. Retry later.
 * - `UNKNOWN_OUTCOME`: the command may have been applied, or may still be.
 * - `COMMAND_FAILED`: the command is not plain JSON, the state machine threw, or a `Machine` returned something that is not JSON.
 * - `APPLIED_WITHOUT_RESULT`: the command was applied, but a `StreamingMachine` returned a result that is not JSON. Do not retry.
 * - `CANNOT_START`: a setting, a file or a port must be fixed first.
 * - `HALTED`: the member stopped itself, because continuing would be unsafe.
 * - `STOPPED`: the member was stopped.
 */
export type RaftErrorCode =
  | 'NO_LEADER'
  | 'UNKNOWN_OUTCOME'
  | 'COMMAND_FAILED'
  | 'APPLIED_WITHOUT_RESULT'
  | 'CANNOT_START'
  | 'HALTED'
  | 'STOPPED';

/** An error of a {@link RaftMember}. The message includes a hint for the fix. */
export class RaftError extends Error {
  readonly code: RaftErrorCode;

  constructor(code: RaftErrorCode, message: string) {
    super(message);
    this.name = 'RaftError';
    this.code = code;
  }
}
