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
  /** The longest time that one of them took, in milliseconds, if they are timed. */
  readonly maxMs?: number;
}

/** A number of requests, and how many of them were served. */
export interface ServedCount {
  readonly asked: number;
  readonly served: number;
}

/** The clients' requests, divided by whether the faults left the system able to serve them. */
export interface ExpectedService {
  /** What the system needs in order to serve, such as `a connected majority`. */
  readonly condition: string;
  /** The requests during which the condition held. */
  readonly expected: ServedCount;
  /** The requests that met an outage which the faults caused on purpose. */
  readonly inOutages: ServedCount;
}
