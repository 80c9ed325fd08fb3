import type { Micros, NodeId } from '../../process/process.ts';

/**
 * The settings of the preferred-leader check. As in OpenZiti, a leader that is not preferred transfers
 * leadership after `preferredLeaderDelay` (default: 10 s).
 */
export interface PreferredSettings {
  readonly preferredLeaderDelay: Micros;
}

/** A voter that should lead instead of the current leader, as that knows it. */
export interface PreferredCandidate {
  readonly id: NodeId;
  /** See `reasonToHandOver`. */
  readonly reason: string;
  readonly isOnline: boolean;
  /** Whether the voter's log is at or close to the commit index. */
  readonly isCaughtUp: boolean;
}

/** The state that the preferred-leader check reads. */
export interface PreferredContext {
  readonly now: Micros;
  readonly holdsLease: boolean;
  /** The voters of the latest configuration for which this node has a reason to hand over. */
  readonly voters: readonly PreferredCandidate[];
}

/**
 * The state of the preferred-leader check: the current candidate, since when it has been eligible, and the
 * backoff from earlier attempts.
 */
export interface PreferredState {
  readonly candidate: NodeId;
  /** The local time since which the candidate has been eligible without interruption. */
  readonly since: Micros;
  /**
   * The multiple of `preferredLeaderDelay` that the leader waits before its next transfer attempt. It starts
   * at 1, and each attempt doubles it.
   */
  readonly backoff: number;
  /** Local time of the last attempt; -1 before the first. */
  readonly attemptedAt: Micros;
}

/** The outbox through which the preferred-leader check emits its effects. */
export interface PreferredOutbox {
  /** Starts a leadership transfer; its outcome shows in Raft's state. */
  handOver(to: NodeId, reason: string): void;
  /** Sets the timer for {@link preferredDue}, replacing the previous one. */
  preferredAfter(delay: Micros): void;
}

/** The default settings of the preferred-leader check: OpenZiti's delay of 10 s. */
export const DEFAULT_PREFERENCE: PreferredSettings = { preferredLeaderDelay: 10_000_000 };

/** The initial state of the preferred-leader check, with no candidate and no earlier attempt. */
export const NO_PREFERENCE: PreferredState = { candidate: -1, since: 0, backoff: 1, attemptedAt: -1 };

const MAX_BACKOFF = 64;

/**
 * Transfers leadership to a preferred voter that has been eligible throughout the delay. Called when this node gains
 * or loses leadership, when a voter's eligibility changes, and by the timer.
 *
 * Leadership does not flap: a preferred leader keeps it, and each attempt after which this node leads again doubles
 * the delay, up to 64 times. The backoff resets after twice the max delay without an attempt.
 */
export function preferredDue(
  state: PreferredState,
  settings: PreferredSettings,
  context: PreferredContext,
  out: PreferredOutbox,
): PreferredState {
  const { now } = context;
  const chosen = context.holdsLease ? chooseCandidate(state, context) : null;
  if (chosen === null)
    return state.candidate < 0 ? state : makeState(-1, 0, state.backoff, state.attemptedAt);
  const candidate = chosen.id;
  if (candidate !== state.candidate) {
    out.preferredAfter(delayOf(state, settings, now));
    return makeState(candidate, now, state.backoff, state.attemptedAt);
  }
  const delay = delayOf(state, settings, now);
  if (now - state.since < delay) {
    out.preferredAfter(delay - (now - state.since));
    return state;
  }
  out.handOver(candidate, chosen.reason);
  const backoff = isBackoffExpired(state, settings, now) ? 1 : state.backoff;
  return makeState(-1, 0, Math.min(MAX_BACKOFF, 2 * backoff), now);
}

/**
 * Returns the preferred voter that should receive leadership, or null if none is online and caught up. The
 * current candidate is kept while it qualifies, so that two do not alternate. Otherwise, the lowest id wins.
 */
function chooseCandidate(state: PreferredState, context: PreferredContext): PreferredCandidate | null {
  let first: PreferredCandidate | null = null;
  for (const voter of context.voters) {
    const { id, isOnline, isCaughtUp } = voter;
    if (!isOnline || !isCaughtUp) continue;
    if (id === state.candidate) return voter;
    if (first === null || id < first.id) first = voter;
  }
  return first;
}

function delayOf(state: PreferredState, settings: PreferredSettings, now: Micros): Micros {
  return settings.preferredLeaderDelay * (isBackoffExpired(state, settings, now) ? 1 : state.backoff);
}

function isBackoffExpired(state: PreferredState, settings: PreferredSettings, now: Micros): boolean {
  return state.attemptedAt < 0 || now - state.attemptedAt > 2 * MAX_BACKOFF * settings.preferredLeaderDelay;
}

function makeState(candidate: NodeId, since: Micros, backoff: number, attemptedAt: Micros): PreferredState {
  return { candidate, since, backoff, attemptedAt };
}
