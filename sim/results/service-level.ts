import type { Micros } from '../clock/micros.ts';
import type { Outage } from './outage.ts';

/** What there is to say of any run, however well it went. */
export interface RunFacts {
  /** Absent: clients asked for nothing. */
  readonly service?: ServiceLevel;
  /** Absent: all voters ran when the plan ended, or a violation ended the run. */
  readonly down?: DownServers;
  /** Members that were down before the plan ended, with the longest time first; absent: there were none, as for the next. */
  readonly absences?: readonly Absence[];
  /** Members that stood still. */
  readonly paused?: readonly Absence[];
  /** Members that reached no other one. */
  readonly cutOff?: readonly Absence[];
}

/** What the clients of a run got, however good it was. */
export interface ServiceLevel extends ServedOperations {
  /** Absent: none were asked for. */
  readonly reads?: ServedOperations;
  readonly writes?: ServedOperations;
  /** The times of a second or more in which clients asked and none was served; absent: there was none. */
  readonly outages?: { readonly times: number; readonly longest: Outage; readonly all: readonly Outage[] };
  /** Absent: all clients fared the same. */
  readonly worst?: WorstClients;
  /** The operation that took longest to be served; absent: none was. */
  readonly slowest?: SlowestOperation;
  /** How each client fared; absent: there was one. */
  readonly clients?: readonly ServedClient[];
}

/** How one client fared. */
export interface ServedClient extends ServedOperations {
  readonly client: string;
}

/** One operation, by its client and the time at which that asked for it. */
export interface SlowestOperation {
  readonly client: string;
  readonly from: Micros;
  readonly took: Micros;
}

/** Operations of clients, and the response times of those that were served. */
export interface ServedOperations {
  /** An operation that was still open when a violation ended the run does not count. */
  readonly asked: number;
  readonly served: number;
  /** Half of them took no longer; absent: none was served, as for the next. */
  readonly p50?: Micros;
  readonly p99?: Micros;
}

/** Who waited longer than the others, or was not served. */
export interface WorstClients {
  readonly clients: readonly string[];
  /** The time within which 99 % of all that was served was served. */
  readonly within: Micros;
  /** The share of their operations that were not served within that time, from 0 to 1. */
  readonly late: number;
  /** The same of the other clients. */
  readonly lateOfOthers: number;
}

/** How often a server was down, and for how long in all. */
export interface Absence {
  readonly server: string;
  readonly times: number;
  readonly length: Micros;
}

/** Voters that were down when the plan ended; the recovery has started them. */
export interface DownServers {
  readonly servers: readonly string[];
  /** Whether enough others ran to serve clients. */
  readonly hasMajority: boolean;
}
