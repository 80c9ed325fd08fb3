import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { CallGap, Micros, ServiceChoices } from '../../../../sim/index.ts';

/** A fault in one gap, with the time that it needs. */
export interface Trial {
  readonly gap: CallGap;
  /**
   * `hold` delays the response while requests arrive. `stall` pauses the program, or holds the response of a program without
   * replicas, until its work has been taken over. `lose` resets the connection, and `kill` ends the process.
   */
  readonly action: 'hold' | 'stall' | 'lose' | 'kill';
  readonly isPause: boolean;
  /** The time from the first request until the call must have had its result. */
  readonly wait: Micros;
  /** How long the fault lasts at most. */
  readonly lasts: Micros;
  /** The time from the first request until the next trial can begin. */
  readonly length: Micros;
}

/** The time within which requests reach a gap. A timer that does not wait for its last run also fires again meanwhile. */
const HOLD = { margin: 600 * MILLISECOND, max: 12 * SECOND };

/** The limits of a stall. Leases hide in data, but a holder commonly renews its lease three times before it expires. */
export const STALL = { min: 12 * SECOND, max: 35 * SECOND, heartbeats: 3.5 };

/** The longest interval of a poll that a trial waits for. */
const MAX_INTERVAL = 15 * SECOND;

/** The time from the end of a process until it works again, without its start-up. */
const RESTART = 1500 * MILLISECOND;

/**
 * Returns the rank of a trial, 0 for the most promising, or null if it cannot show anything. A read without a lock is out of
 * date when the program acts on it. A permanent effect is repeated or dropped if the program does not learn of it.
 */
function rankOf({ origin, effect }: CallGap, action: Trial['action']): number | null {
  const isPermanent = effect === 'stored' || effect === 'external';
  if (origin === 'idle poll') return null;
  if (origin === 'request') return action === 'hold' ? 1 : null;
  if (origin === 'heartbeat') return { hold: 6, stall: isPermanent ? 3 : 5, lose: null, kill: null }[action];
  if (action === 'lose') return effect === 'external' ? 0 : isPermanent ? 2 : null;
  if (action === 'kill') return isPermanent ? 1 : null;
  if (effect === 'none') return 0;
  if (effect === 'locks') return action === 'hold' ? 4 : 5;
  return origin === 'poll' || effect === 'external' ? 1 : 3;
}

/** Returns the trials that a system's kinds of fault allow, the most promising first. */
export function trialsOf({ calibration, trialKinds = [], replicas = [] }: ServiceChoices): readonly Trial[] {
  const { callGaps: gaps = [], start = 0 } = calibration ?? {};
  const intervalOf = (origin: CallGap['origin']): Micros =>
    Math.min(
      MAX_INTERVAL,
      Math.max(0, ...gaps.filter((gap) => gap.origin === origin).map(({ interval }) => interval)),
    );
  const lagOf = ({ recipes, origin }: CallGap): Micros =>
    origin === 'heartbeat' ? 0 : Math.max(0, ...recipes.map(({ lag }) => lag));
  const poll = intervalOf('poll');
  const stall = Math.min(STALL.max, Math.max(STALL.min, STALL.heartbeats * intervalOf('heartbeat')));
  const slowest = Math.max(0, ...gaps.map(lagOf));

  const ranked = gaps.flatMap((gap) =>
    (['hold', 'stall', 'lose', 'kill'] as const).flatMap((action) => {
      const hasReplicas =
        gap.clients.length > 1 || replicas.some((group) => group.includes(gap.clients[0] ?? ''));
      const isPause = action === 'stall' && (hasReplicas || !gap.hasResponse);
      const kind = isPause
        ? 'pause'
        : action === 'kill'
          ? 'kill'
          : action === 'lose'
            ? 'loseResponse'
            : 'holdResponse';
      const rank = rankOf(gap, action);
      // SQLite has no response to hold, but requests can still follow its statement at once.
      const isPossible = gap.hasResponse || action !== 'lose';
      if (rank === null || !isPossible || !trialKinds.includes(kind)) return [];
      const isOfRequest = gap.origin === 'request';
      const wait = whole(
        lagOf(gap) + (isOfRequest ? 0 : Math.min(MAX_INTERVAL, Math.max(poll, gap.interval))) + HOLD.margin,
      );
      const hold = Math.min(HOLD.max, (isOfRequest ? slowest : 0) + poll + HOLD.margin);
      const lasts = whole({ hold, stall, lose: 0, kill: RESTART + start }[action]);
      return { rank, trial: { gap, action, isPause, wait, lasts, length: wait + lasts } };
    }),
  );
  return ranked
    .toSorted((a, b) => a.rank - b.rank || a.trial.length - b.trial.length)
    .map(({ trial }) => trial);
}

/** Rounds a time up to tenths of a second. */
function whole(time: Micros): Micros {
  return Math.ceil(time / (100 * MILLISECOND)) * 100 * MILLISECOND;
}
