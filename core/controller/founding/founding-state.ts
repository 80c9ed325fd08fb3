import type { Micros, NodeId } from '../../process/process.ts';
import type { Acceptance, Charter, Founder, FoundingContext, FoundingOutbox } from './founding-port.ts';

/**
 * Orders the attempts to found a cluster. No two proposers share one, because it names its proposer, and no proposer
 * uses one twice, because it promises itself every ballot, durably, before it sends it.
 */
export interface Ballot {
  /** From 1; decides. */
  readonly round: number;
  readonly node: NodeId;
  readonly incarnation: number;
}

/** Lower than all others: what has been promised before any promise. */
export const NO_BALLOT: Ballot = { round: 0, node: -1, incarnation: 0 };

/** Negative when `a` is lower than `b`, 0 when they are the same, positive when it is higher. */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a.round !== b.round) return a.round - b.round;
  if (a.node !== b.node) return a.node - b.node;
  return a.incarnation - b.incarnation;
}

/** What a node keeps of the founding across crashes. It is never forgotten, whatever becomes of the node later. */
export interface FoundingDurable {
  /** Takes part in no lower ballot. Never falls. */
  readonly promised: Ballot;
  /** In the highest ballot in which it has accepted anything; `accepted.ballot <= promised`. */
  readonly accepted: Acceptance | null;
  /** The charter that was chosen, once it is known. Never changes. */
  readonly decided: Charter | null;
  /** Founders that this node still has to tell of it. */
  readonly untold: readonly NodeId[];
}

/** A blank disk's. */
export const UNFOUNDED: FoundingDurable = { promised: NO_BALLOT, accepted: null, decided: null, untold: [] };

/** An attempt of this node, from its prepare to the acceptance of a quorum. */
export interface Attempt {
  readonly ballot: Ballot;
  /** Who has promised, this node included, no node twice. */
  readonly promised: readonly Founder[];
  /** What was reported as accepted in the highest ballot. */
  readonly reported: Acceptance | null;
  /** What it proposes, once a quorum has promised; null before. */
  readonly charter: Charter | null;
  /** Who has accepted that. */
  readonly accepted: readonly NodeId[];
  /** An acceptor has promised a higher ballot: the next attempt needs a new one. */
  readonly outbid: boolean;
}

/** A node's part in the founding. */
export interface FoundingState {
  readonly durable: FoundingDurable;
  readonly attempt: Attempt | null;
  /** The highest round heard of. */
  readonly highestRound: number;
  /** The next wait: grows while nothing comes of it. */
  readonly wait: Micros;
  /** Whether the timer runs. */
  readonly armed: boolean;
  /** Whether there were contacts enough to found a cluster with when it was last looked at. */
  readonly ready: boolean;
}

/** How much longer than the shortest wait the longest may be: wide enough that rivals rarely wake together. */
const SPREAD = 3;

/** Waits for a time drawn from the present range, from now on: never longer than the settings' bound. */
export function startWait(state: FoundingState, out: FoundingOutbox): FoundingState {
  out.foundingAfter(state.wait, SPREAD * state.wait);
  return state.armed ? state : withWait(state, state.wait, true);
}

/** Waits, and will wait longer the next time, up to the settings' bound. */
export function backOff(state: FoundingState, context: FoundingContext, out: FoundingOutbox): FoundingState {
  const waits = startWait(state, out);
  const { min, max } = context.settings.retry;
  return withWait(waits, Math.min(2 * waits.wait, Math.max(min, Math.floor(max / SPREAD))), true);
}

/** Something has come of it: from now on the waits are short again. */
export function resetBackoff(state: FoundingState, context: FoundingContext): FoundingState {
  const shortest = context.settings.retry.min;
  return state.wait === shortest ? state : withWait(state, shortest, state.armed);
}

/** With other waits to come. */
export function withWait(state: FoundingState, wait: Micros, armed: boolean): FoundingState {
  return { ...state, wait, armed };
}
