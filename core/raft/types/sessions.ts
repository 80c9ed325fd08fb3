import type { LogIndex } from './log-index.ts';
import type { MachineTypes } from './machine.ts';

/**
 * The replicated state of one client session, so that a retried command is applied exactly once (dissertation, 6.3).
 */
export interface Session<M extends MachineTypes> {
  /** The session's id, which is the index of the log entry that opened it. */
  readonly id: number;
  /** The highest sequence number applied in this session, or 0 before the first command. */
  readonly sequence: number;
  /**
   * The result of the session's last command, which is returned again for a retry. Undefined before the first
   * command.
   */
  readonly result: M['Result'] | undefined;
  /**
   * The index of the last log entry that used this session. The least recently used session is evicted when
   * there are too many.
   */
  readonly usedAt: LogIndex;
}

/** The open sessions, sorted by id. Bounded by {@link RaftOptions.maxSessions}; part of the replicated state. */
export type Sessions<M extends MachineTypes> = readonly Session<M>[];
