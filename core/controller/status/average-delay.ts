import type { Micros } from '../../process/process.ts';

/*
 * The moving average of the one-way delay to a peer (requirement S1.3). Twice the average is added to the timeout, so a
 * crash is listed within 3 s only while the average is low. It therefore exceeds `PROMPT_DELAY` only on a link that stays
 * slow, where a shorter timeout would list a running peer as offline.
 */

/**
 * The average before the first sample. It is the middle of the 50 to 200 ms for which status convergence is
 * specified.
 */
export const INITIAL_DELAY: Micros = 125_000;

/** The longest delay that is not slow. It gives a timeout of 2.6 s, after which a leader has 400 ms to tell the others. */
export const PROMPT_DELAY: Micros = 300_000;

/** The most by which one sample changes {@link LinkHistory.slowFor}, or counts as exceeding the average. */
const STEP: Micros = 1_000_000;

/** The range of {@link LinkHistory.slowFor}. */
const [MIN_SLOW_FOR, MAX_SLOW_FOR] = [-3_000_000, 20_000_000];

/** The value of {@link LinkHistory.slowFor} from which a link counts as staying slow. */
const STAYS_SLOW: Micros = 13_000_000;

/** The same for a controller that has had no prompt link since its start, so that the network itself seems slow. */
const STAYS_SLOW_FROM_START: Micros = 1_200_000;

/** What a controller remembers of a link, to tell late heartbeats from a link that stays slow. */
export interface LinkHistory {
  /**
   * Grows with the time for which slow heartbeats keep arriving, and falls by a second with each
   * prompt one. A burst of held-back heartbeats, or old ones that others have overtaken, add almost nothing.
   */
  readonly slowFor: Micros;
  /** The local time of the last sample that could count. */
  readonly countedAt: Micros;
  /** Whether `slowFor` has ever fallen to its minimum. */
  readonly wasPrompt: boolean;
}

/** Returns the history of a link without samples. */
export function emptyHistory(now: Micros): LinkHistory {
  return { slowFor: 0, countedAt: now, wasPrompt: false };
}

/** Returns a link's history after a sample of its delay. */
export function updateHistory(
  history: LinkHistory,
  observed: Micros,
  isNewProof: boolean,
  now: Micros,
): LinkHistory {
  // On a link that has never been prompt, an overtaken heartbeat is a sign of jitter, and not of a fault that has ended.
  const counts = isNewProof || !history.wasPrompt;
  const elapsed = counts ? Math.min(now - history.countedAt, STEP) : 0;
  const change = observed > PROMPT_DELAY ? elapsed : -STEP;
  const slowFor = Math.max(MIN_SLOW_FOR, Math.min(history.slowFor + change, MAX_SLOW_FOR));
  return {
    slowFor,
    countedAt: counts ? now : history.countedAt,
    wasPrompt: history.wasPrompt || slowFor === MIN_SLOW_FOR,
  };
}

/** Returns whether a link stays slow. `peers` are all peers of the controller. */
export function staysSlow(
  { slowFor }: LinkHistory,
  peers: readonly ({ readonly history?: LinkHistory | undefined } | undefined)[],
): boolean {
  if (slowFor < STAYS_SLOW_FROM_START) return false;
  return slowFor >= STAYS_SLOW || !peers.some((peer) => peer?.history?.wasPrompt === true);
}

/**
 * Returns the moving average after adding one sample with weight 1/8. `isSlow` says whether the link stays slow. Its
 * average then rises from `PROMPT_DELAY`, which makes up for the time that it took to find that out.
 */
export function updateAverage(average: Micros, observed: Micros, isSlow: boolean): Micros {
  const delay = isSlow ? Math.max(average, PROMPT_DELAY) : average;
  const next = delay + Math.round((Math.min(observed, delay + STEP) - delay) / 8);
  return isSlow ? next : Math.min(next, PROMPT_DELAY);
}
