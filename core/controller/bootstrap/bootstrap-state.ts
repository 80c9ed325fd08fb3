import type { Micros, NodeId } from '../../process/process.ts';
import type {
  Acceptance,
  InitialConfiguration,
  InitialMember,
  BootstrapContext,
  BootstrapOutbox,
  Ballot,
  BootstrapDurable,
} from './bootstrap-port.ts';

/** A Paxos ballot that is lower than every real one. It is the initial value of `promised`. */
export const NO_BALLOT: Ballot = { round: 0, node: -1, incarnation: 0 };

/**
 * Compares two Paxos ballots. Returns a negative number if `a` is lower than `b`, 0 if they are equal, and a
 * positive number if `a` is higher.
 */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a.round !== b.round) return a.round - b.round;
  if (a.node !== b.node) return a.node - b.node;
  return a.incarnation - b.incarnation;
}

/** The bootstrap state of an empty disk. */
export const EMPTY_BOOTSTRAP_DURABLE: BootstrapDurable = {
  promised: NO_BALLOT,
  accepted: null,
  decided: null,
  untold: [],
};

/** A Paxos round of this node as proposer, from prepare to acceptance by a quorum. */
export interface PaxosAttempt {
  readonly ballot: Ballot;
  /** The acceptors that have promised, including this node, without duplicates. */
  readonly promised: readonly InitialMember[];
  /** The accepted proposal with the highest ballot among the promises. */
  readonly highestAccepted: Acceptance | null;
  /** The proposed value, once a quorum has promised; null before. */
  readonly proposal: InitialConfiguration | null;
  /** The acceptors that have accepted the proposed value. */
  readonly accepted: readonly NodeId[];
  /** Whether an acceptor has promised a higher ballot, so that the next attempt needs a new one. */
  readonly rejected: boolean;
}

/** A node's bootstrap state. */
export interface BootstrapState {
  readonly durable: BootstrapDurable;
  readonly attempt: PaxosAttempt | null;
  /** The highest ballot round that this node has seen. */
  readonly highestRound: number;
  /**
   * The minimum delay of the bootstrap timer's next setting, in microseconds. It doubles after each retry
   * without progress.
   */
  readonly backoff: Micros;
  /** Whether the bootstrap timer is set. */
  readonly armed: boolean;
  /** Whether this node knew enough uninitialized nodes to bootstrap a cluster when it last checked. */
  readonly ready: boolean;
}

/** Ratio of the longest to the shortest random delay: wide enough that competing proposers rarely collide. */
const SPREAD = 3;

/** Sets the bootstrap timer to a random delay from `state.backoff` to {@link SPREAD} times that. */
export function armBootstrapTimer(state: BootstrapState, out: BootstrapOutbox): BootstrapState {
  out.bootstrapAfter(state.backoff, SPREAD * state.backoff);
  return state.armed ? state : withWait(state, state.backoff, true);
}

/**
 * Sets the bootstrap timer, and doubles the delay of the following retry, up to the limit that `retry.max`
 * implies.
 */
export function backOff(
  state: BootstrapState,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const armedState = armBootstrapTimer(state, out);
  const { min, max } = context.settings.retry;
  return withWait(
    armedState,
    Math.min(2 * armedState.backoff, Math.max(min, Math.floor(max / SPREAD))),
    true,
  );
}

/** Resets the delay between bootstrap retries to `retry.min`. Called when the bootstrap has made progress. */
export function resetBackoff(state: BootstrapState, context: BootstrapContext): BootstrapState {
  const shortest = context.settings.retry.min;
  return state.backoff === shortest ? state : withWait(state, shortest, state.armed);
}

/** Returns a copy of the bootstrap state with a new backoff delay and timer flag. */
export function withWait(state: BootstrapState, backoff: Micros, armed: boolean): BootstrapState {
  return { ...state, backoff, armed };
}
