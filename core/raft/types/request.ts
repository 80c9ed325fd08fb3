import type { NodeId } from '../../process/process.ts';
import type { MembershipChange } from './configuration.ts';
import type { LogIndex } from './log-index.ts';
import type { MachineTypes } from './machine.ts';

/** A request of a client or an operator to a member. */
export type RaftRequest<M extends MachineTypes> =
  /**
   * Opens a client session. The response echoes `tag`, a number that the client chooses. `client` is a unique
   * id from 0, with which the leader recognizes retries of this request. Without it, each retry opens another
   * session, which can evict those of other clients.
   */
  | { readonly kind: 'open-session'; readonly tag: number; readonly client?: number }
  /**
   * Proposes a command, which is applied exactly once for each (session, sequence) pair. The response echoes
   * `tag`, a number that the client chooses.
   */
  | {
      readonly kind: 'command';
      readonly tag: number;
      readonly session: number;
      readonly sequence: number;
      readonly command: M['Command'];
      /** The version of the state machine for which the command is meant. Raft only stores it with the command. */
      readonly version?: number;
    }
  /** A linearizable read. */
  | { readonly kind: 'read'; readonly tag: number; readonly query: M['Query'] }
  | { readonly kind: 'change'; readonly tag: number; readonly change: MembershipChange }
  /** Transfers leadership to `target`, or to the most up-to-date voter. */
  | { readonly kind: 'transfer'; readonly tag: number; readonly target: NodeId | null };

/**
 * The reason for a refused request. All but `UNKNOWN_OUTCOME` mean that the request had no effect. `SESSION_EXPIRED`,
 * `STALE_SEQUENCE`, `INCARNATION_REMOVED` and `INVALID_CHANGE` are permanent; after the others, a retry can succeed.
 */
export type Refusal =
  /** The member is not the leader. Retry at `leader`, if it is known. */
  | 'NOT_LEADER'
  /** Too many requests are pending, or leadership is being transferred. */
  | 'BUSY'
  /**
   * The request may or may not take effect, for example because the leader stepped down before it was
   * committed.
   */
  | 'UNKNOWN_OUTCOME'
  /** Another membership change is under way, or the leader has not committed in its own term yet. */
  | 'CHANGE_IN_PROGRESS'
  /** The learner lags too far to vote, or a majority of the remaining voters is unreachable. */
  | 'NOT_CAUGHT_UP'
  /** The leadership transfer timed out. */
  | 'TRANSFER_FAILED'
  /** The session is unknown or was dropped: open a new one. The command was not applied by this request. */
  | 'SESSION_EXPIRED'
  /** A later command of the session has been applied, so this command's result is no longer cached. */
  | 'STALE_SEQUENCE'
  /** The member to be added was removed before: its node can rejoin only with an empty disk. */
  | 'INCARNATION_REMOVED'
  /** The change is invalid: an existing or unknown member, the last voter, or the leader as transfer target. */
  | 'INVALID_CHANGE';

/** A member's response to a {@link RaftRequest}. */
export type RaftResponse<M extends MachineTypes> =
  | { readonly kind: 'session'; readonly tag: number; readonly session: number }
  | { readonly kind: 'result'; readonly tag: number; readonly index: LogIndex; readonly result: M['Result'] }
  /** The result of a read, which reflects every log entry up to `index`. */
  | { readonly kind: 'answer'; readonly tag: number; readonly index: LogIndex; readonly answer: M['Answer'] }
  /** The change is committed at `index`, or was already in effect. */
  | { readonly kind: 'changed'; readonly tag: number; readonly index: LogIndex }
  | { readonly kind: 'transferred'; readonly tag: number }
  | {
      readonly kind: 'refused';
      readonly tag: number;
      readonly reason: Refusal;
      readonly leader: NodeId | null;
    };
