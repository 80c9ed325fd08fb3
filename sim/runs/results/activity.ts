/** The optional parts of a system and of its faults that a seed can switch on, by short names such as `eviction`. */
export interface Features {
  /** The features of this run. */
  readonly drawn: readonly string[];
  /** All features that a seed of the scenario can draw. */
  readonly all: readonly string[];
}

/** How often something happened that is not a fault, such as an operator's request or a snapshot. */
export interface Activity {
  /** The noun for one occurrence, such as `snapshot installed`. */
  readonly name: string;
  /** Default: the name with an `s`. */
  readonly plural?: string;
  readonly times: number;
  /** How many of them failed. It is present exactly for the requests of an operator. */
  readonly failed?: number;
  /** The longest time that one of them took, in milliseconds, from its start to its end. */
  readonly maxMs?: number;
  /** The measure that times them. A summary shows its median and its maximum, instead of `maxMs`. */
  readonly measure?: string;
  /** A phrase that follows those times. */
  readonly remark?: string;
}

/** A number of requests, and how many of them were served. */
export interface ServedCount {
  readonly asked: number;
  readonly served: number;
  /** Those of the unserved requests that the system has not failed, by cause. Absent if there are none. */
  readonly excluded?: Readonly<Partial<Record<ExclusionCause, number>>>;
  /** The other unserved requests, by their error. Absent if there are none. */
  readonly failures?: readonly FailedRequests[];
  /** The same requests, by what has held them up. Absent if there are none. */
  readonly causes?: readonly ExplainedRequests[];
}

/** The failed requests that have spent most of their time on one thing. */
export interface ExplainedRequests {
  /** The words that follow their number, such as `in elections`. Where the cause is unknown, they name the error. */
  readonly cause: string;
  /** The setting that decides how many there are. */
  readonly setting?: string;
  readonly times: number;
  /** In a campaign, the first seed that had such a request. */
  readonly firstSeed?: number | string;
}

/** The requests that have failed with one error. */
export interface FailedRequests {
  /** The error that ended them. After a timeout, it is the last refusal that the client got, or `NO_RESPONSE`. */
  readonly reason: string;
  readonly times: number;
  /** In a campaign, the first seed that had such a request. */
  readonly firstSeed?: number | string;
}

/**
 * Why an unserved request is no failure of the system:
 *
 * - `pending`: the run ended before the request's timeout.
 * - `queueFull`: the client's own queue refused it, behind a request that is `pending`.
 * - `unsent`: its client never sent it for another reason. It expired in that client's queue, or found the queue full.
 */
export type ExclusionCause = 'pending' | 'queueFull' | 'unsent';

/** The clients' requests, divided by whether the faults left the system able to serve them. */
export interface ExpectedService {
  /** What the system needs in order to serve, such as `a connected majority`. */
  readonly condition: string;
  /** The requests that met no loss of the majority, and those that failed although such losses left enough time. */
  readonly expected: ServedCount;
  /** The requests that met a loss of the majority which the faults caused on purpose, and were served or are excused by it. */
  readonly inOutages: ServedCount;
}
