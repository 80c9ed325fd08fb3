import { SECOND } from 'lockstep';
import type { Fault, Micros, RandomSource, TimedFault, TimedRequest } from 'lockstep';
import { CLIENT, HOSTS } from './deployment.ts';
import type { Role } from './deployment.ts';

/** The time by which all faults and requests have begun. */
const ACTIVE = 40 * SECOND;
/** The end of a fault during which the service must return. */
export const LONG_FAULT_END = 58 * SECOND;

/** The time by which a cluster has formed if no fault disturbs it. */
export const FORMED = 15 * SECOND;

/** The time within which a majority must serve again. With the steady writes after it, it ends before the faults do. */
export const FAILOVER_SECONDS = 30;

/** The properties of a deployment that decide which themes fit it. */
export interface Traits {
  readonly isMember: boolean;
  readonly streams: boolean;
  readonly compacts: boolean;
}

/** A run's plan while it is generated. */
export class Plan {
  readonly faults: TimedFault[] = [];
  readonly requests: TimedRequest[] = [];
  /** The time at which all faults end. */
  end = ACTIVE;
  /** Whether the theme says when commands fail, so that the workload adds no such command. */
  choosesFailures = false;
  readonly random: RandomSource;
  readonly role: Role;
  readonly hosts: readonly string[];
  /** The faults that Lockstep generates for any system of programs. */
  readonly defaults: readonly TimedFault[];

  constructor(random: RandomSource, role: Role, defaults: readonly TimedFault[]) {
    this.random = random;
    this.role = role;
    this.hosts = HOSTS[role];
    this.defaults = defaults.filter(
      ({ at, fault }) => at < ACTIVE && !('node' in fault && fault.node === CLIENT),
    );
  }

  host(): string {
    return this.random.pick(this.hosts);
  }

  time(from = FORMED, to = ACTIVE): Micros {
    return this.random.int(from, to - 1);
  }

  inject(at: Micros, ...faults: Fault[]): void {
    this.faults.push(...faults.map((fault) => ({ at, fault })));
  }

  /** Calls a function that a node's program exports. */
  call(at: Micros, node: string, call: string, ...values: unknown[]): void {
    this.requests.push({ at, node, body: { call, with: values } });
  }

  /** Demands that clients are served steadily within `seconds` after `at`. */
  expectService(at: Micros, seconds: number): void {
    this.call(at, CLIENT, 'expectService', seconds);
    this.end = LONG_FAULT_END;
  }
}
