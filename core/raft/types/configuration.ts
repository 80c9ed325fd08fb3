import type { NodeId } from '../../process/process.ts';
import type { LogIndex } from './log-index.ts';

/**
 * A member's voting status.
 *
 * - `voter`: counts in elections and commits.
 * - `staging`: a learner that the leader promotes once it has caught up.
 * - `learner`: receives the log, but never votes.
 */
export type Suffrage = 'voter' | 'staging' | 'learner';

/**
 * A member, identified by (id, incarnation). The incarnation is saved at the first start with an empty disk, and
 * survives restarts. A node that lost its disk returns as a different member: messages to the old one do not reach
 * it, and its votes and acknowledgements do not count for the old one.
 */
export interface Member {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly suffrage: Suffrage;
}

/**
 * A removed member. Its node can rejoin only with an empty disk, as another incarnation: otherwise it would replay
 * its own removal before reaching the entry that adds it again.
 */
export interface RemovedMember {
  readonly id: NodeId;
  readonly incarnation: number;
}

/**
 * The membership from `index` on, sorted by id. It takes effect on a node as soon as its entry is in the log, committed
 * or not (Raft dissertation, 4.1), and is rolled back if the entry is truncated.
 */
export interface Configuration {
  /**
   * The index of the log entry that established this configuration, or 0 for the empty configuration of an
   * uninitialized node.
   */
  readonly index: LogIndex;
  readonly members: readonly Member[];
  /**
   * All members ever removed, in order. None is dropped, because a delayed `add` could otherwise revive an incarnation
   * whose disk is gone.
   */
  readonly removed: readonly RemovedMember[];
}

/**
 * A single-server membership change (dissertation, 4.2).
 * - `add` adds a new member, as `learner`, or as `staging` to become a voter once it has caught up. It is
 *   refused with `INCARNATION_REMOVED` for a member that was removed.
 * - `promote` makes a caught-up learner or staging member a voter. A learner that lags becomes staging, and a
 *   staging member that lags is refused with `NOT_CAUGHT_UP`.
 * - `demote` makes a voter a learner.
 * - `remove` removes the member.
 *
 * The last two are refused with `NOT_CAUGHT_UP` unless a majority of the remaining voters is responding.
 */
export type MembershipChange =
  | {
      readonly kind: 'add';
      readonly id: NodeId;
      readonly incarnation: number;
      readonly as: 'staging' | 'learner';
    }
  | { readonly kind: 'promote'; readonly id: NodeId }
  | { readonly kind: 'demote'; readonly id: NodeId }
  | { readonly kind: 'remove'; readonly id: NodeId };
