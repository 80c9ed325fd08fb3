import type { Micros } from '../../primitives/clock/micros.ts';
import type { Outage, Recovery } from './outage.ts';

/** The facts that are reported for every run, whatever its verdict. */
export interface RunFacts {
  /** The service that clients received. Absent if they sent no requests. */
  readonly service?: ServiceLevel;
  /**
   * The voters that were down when the plan ended. Absent if there were none, or if a violation ended the
   * run.
   */
  readonly down?: DownServers;
  /**
   * The members that were down before the plan ended, the longest downtime first. Absent if there were none.
   */
  readonly absences?: readonly Absence[];
  /** The members that were paused. Absent if there were none. */
  readonly paused?: readonly Absence[];
  /** The members that could reach no other member. Absent if there were none. */
  readonly cutOff?: readonly Absence[];
}

/** The availability and latency that the clients of a run experienced. */
export interface ServiceLevel extends ServedOperations {
  /** The statistics of the reads alone. Absent if there were none. */
  readonly reads?: ServedOperations;
  readonly writes?: ServedOperations;
  /** The outages of at least one second. Absent if there were none. */
  readonly outages?: { readonly times: number; readonly longest: Outage; readonly all: readonly Outage[] };
  /** The slowest recovery from a fault. Absent if no client wanted service after a fault. */
  readonly recovery?: Recovery;
  /** The clients that got the worst service. Absent if all got the same. */
  readonly worst?: WorstClients;
  /** The served operation that took longest. Absent if none was served. */
  readonly slowest?: SlowestOperation;
  /** The statistics of each client. Absent if there is only one. */
  readonly clients?: readonly ServedClient[];
}

/** The operation counts and latencies of one client. */
export interface ServedClient extends ServedOperations {
  readonly client: string;
}

/** The slowest operation of a run: its client, its start time and its duration. */
export interface SlowestOperation {
  readonly client: string;
  readonly from: Micros;
  readonly took: Micros;
}

/** The numbers of requested and of served client operations, and the latencies of the served ones. */
export interface ServedOperations {
  /**
   * The number of requested operations, without those that were still pending when a violation ended the run.
   */
  readonly asked: number;
  readonly served: number;
  /** The median latency. Like `p99`, it is absent if no operation was served. */
  readonly p50?: Micros;
  readonly p99?: Micros;
}

/** The clients that waited longer than the others, or were not served. */
export interface WorstClients {
  readonly clients: readonly string[];
  /**
   * The latency threshold against which the clients are compared: the 99th percentile of all served
   * operations, in microseconds.
   */
  readonly within: Micros;
  /**
   * The fraction of the worst clients' operations that were not served within the run's p99 latency
   * (`within`), from 0 to 1.
   */
  readonly late: number;
  /**
   * The fraction of all other clients' operations that were not served within the run's p99 latency
   * (`within`), from 0 to 1.
   */
  readonly lateOfOthers: number;
}

/** The number of times that a server was unavailable, and the total duration. */
export interface Absence {
  readonly server: string;
  readonly times: number;
  readonly length: Micros;
}

/** The voters that were down when the plan ended. The recovery phase then restarted them. */
export interface DownServers {
  readonly servers: readonly string[];
  /** Whether the running voters formed a majority, and could therefore serve clients. */
  readonly hasMajority: boolean;
  /** Without a majority: how many voters were running, and how many there were. Learners do not count. */
  readonly counts?: { readonly running: number; readonly total: number };
}
