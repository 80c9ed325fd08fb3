import type { Configuration, Member, RemovedMember } from './configuration.ts';
import type { MachineTypes } from './machine.ts';
import type { Sessions } from './sessions.ts';
import type { LogIndex } from './log-index.ts';

/** A Raft term: 0 before the first election, then 1, 2, … */
export type Term = number;

/**
 * The session id of commands that are not deduplicated. Real session ids are log indexes, which are greater.
 */
export const NO_SESSION = 0;

/** One log entry. Its index is its position in the log. */
export type Entry<M extends MachineTypes> =
  /** A new leader's first entry, so that it can commit in its own term (paper, section 8). */
  | { readonly kind: 'noop'; readonly term: Term }
  | {
      readonly kind: 'command';
      readonly term: Term;
      /**
       * The id of the client's session (see {@link Sessions}), or {@link NO_SESSION}. `sequence` is the
       * command's number within that session, from 1.
       */
      readonly session: number;
      readonly sequence: number;
      readonly command: M['Command'];
      /** The version of the state machine for which the command is meant, if its request has stated one. */
      readonly version?: number;
    }
  /** Opens a client session, whose id is this entry's index (dissertation, 6.3). */
  | { readonly kind: 'open-session'; readonly term: Term }
  | {
      readonly kind: 'configuration';
      readonly term: Term;
      readonly members: readonly Member[];
      readonly removed: readonly RemovedMember[];
    };

/** A log entry that changes the cluster's configuration. */
export type ConfigurationEntry = Extract<Entry<MachineTypes>, { kind: 'configuration' }>;

/**
 * An immutable view of a log without its compacted prefix. `entries` may be shared with other views and be longer than
 * `length`: only its first `length` elements belong to this view. Appending in place is allowed when this view is the
 * longest of its array; every other change copies. So no view ever changes.
 */
export interface Log<M extends MachineTypes> {
  /** Index and term of the last entry of the compacted prefix; 0 and 0 when nothing has been compacted. */
  readonly baseIndex: LogIndex;
  readonly baseTerm: Term;
  readonly entries: readonly Entry<M>[];
  /** Number of entries; the last index is `baseIndex + length`. */
  readonly length: number;
}

/** The replicated state after applying all entries up to `index`. */
export interface Snapshot<M extends MachineTypes> {
  readonly index: LogIndex;
  readonly term: Term;
  /** The configuration in force at `index`. */
  readonly configuration: Configuration;
  readonly machine: M['State'];
  /**
   * The client sessions at the snapshot's index. Without them, a member that installs the snapshot would
   * apply a retried command twice.
   */
  readonly sessions: Sessions<M>;
}

/**
 * A member's persistent state, saved whole and atomically. Invariants: `log.baseIndex <= snapshot.index <= last index`,
 * or the log is empty and starts at the snapshot; terms never decrease along the log; `term` is at least the last
 * entry's.
 */
export interface Durable<M extends MachineTypes> {
  /** The incarnation number, which identifies this member together with its node id (see {@link Member}). */
  readonly incarnation: number;
  readonly term: Term;
  /** The node that this member voted for in `term`, or -1 if it has not voted. */
  readonly vote: number;
  readonly log: Log<M>;
  readonly snapshot: Snapshot<M>;
  /** Whether this member knows that it was removed. It then stays passive, and can rejoin only with an empty disk. */
  readonly removed: boolean;
}
