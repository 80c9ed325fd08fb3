import type { Micros } from '../../../sim/index.ts';

/** What operators of the simulated cluster would have seen. It is recorded only for single runs. */
export interface OperatorView {
  /** The output of `list controllers` at selected times, in order. */
  readonly moments: readonly ListMoment[];
  /** The warnings in the logs, in the order of time. */
  readonly warnings: Excerpt<LoggedLine>;
  /** The changes of the controllers' replicated online statuses, in the order of time. */
  readonly audit: Excerpt<AuditedChange>;
  /** The number of changes of the controllers' replicated online statuses, by cause. */
  readonly causes: Readonly<Record<string, number>>;
  /** The number of cluster events that all controllers reported, by type. */
  readonly events: Readonly<Record<string, number>>;
  /** The leaderless episodes: the ongoing ones first and then the others, each sorted longest first. */
  readonly episodes: Excerpt<SeenEpisode>;
  /** The guaranteed bounds of the measures. */
  readonly bounds: readonly MeasureBound[];
}

/** The items of a list that are shown, and its total length. */
export interface Excerpt<T> {
  readonly shown: readonly T[];
  readonly total: number;
}

/** The output of `list controllers` on all running controllers at one time. */
export interface ListMoment {
  readonly at: Micros;
  /** The reason why this time was selected, such as `before the first fault`. */
  readonly title: string;
  /** The number of rows, over all controllers' lists, whose online status differs from the true one. */
  readonly wrong: number;
  /**
   * The number of rows, over all controllers' lists, whose true online status is unknown: see
   * {@link EntryVerdict}.
   */
  readonly unjudged: number;
  /** The distinct lists, the one with the most observers first. */
  readonly lists: readonly ObservedList[];
}

/** One distinct output of `list controllers`, with the controllers that gave it. */
export interface ObservedList {
  readonly observers: readonly string[];
  readonly rows: readonly ListedRow[];
}

/**
 * Whether an entry's `online` matches the true status. It is `unjudged` if that is unknown, as on a node that
 * does not know of its removal, or over links that are too bad to count as working.
 */
export type EntryVerdict = 'right' | 'wrong' | 'unjudged';

/** One row of a controller list. `lastConnected`, `local` and `cluster` are the first observer's. */
export interface ListedRow {
  readonly id: string;
  /**
   * The time of the controller's last connection, or -1 if there was none since the first observer started.
   */
  readonly lastConnected: Micros;
  readonly isPreferredLeader: boolean;
  /** `leader`, `voter` or `learner`. */
  readonly role: string;
  readonly online: boolean;
  readonly local: boolean;
  readonly cluster: boolean;
  readonly verdict: EntryVerdict;
}

/** A line of a controller's log. */
export interface LoggedLine {
  readonly at: Micros;
  readonly node: string;
  readonly line: string;
}

/**
 * The audit record of a change of a controller's replicated online status, with the time at which the first
 * controller applied it.
 */
export interface AuditedChange {
  readonly at: Micros;
  readonly number: number;
  readonly node: string;
  readonly before: string;
  readonly after: string;
  readonly cause: string;
  /**
   * The age, in microseconds, of the leader's newest proof that the controller was alive, or -1 if it had
   * none.
   */
  readonly evidenceAge: Micros;
}

/** A period in which one controller knew no leader. */
export interface SeenEpisode {
  readonly node: string;
  /** How the episode ended: the controller knew a leader again, stopped, or learned of its removal. */
  readonly ending: 'ongoing' | 'leader-known' | 'stopped' | 'removed';
  /** The time at which the episode ended, or the end of the run for an ongoing one. */
  readonly at: Micros;
  readonly length: Micros;
  readonly level: string;
}

/** The guaranteed bound of a measure. */
export interface MeasureBound {
  /** The measure's name, as in {@link RunResult.measures}. */
  readonly measure: string;
  /**
   * The upper bound in the measure's unit, or the lower bound of a share. Null if the measure is only
   * reported.
   */
  readonly bound: number | null;
}
