import type { Micros } from '../clock/micros.ts';
import type { SessionPhase } from '../plan/fault-plan.ts';

/** What is known of the ordinary programs of a system, so that its faults hit them where it matters. */
export interface ProgramHabits {
  /** How long the programs wait for something, as their timers say: timeouts, leases, delays before another try. */
  readonly delays: readonly Micros[];
  /** The nodes whose programs have files synced to the disk. */
  readonly syncing: readonly string[];
  /** The nodes that send nothing: a fault that waits for their next message would never strike. Absent: none. */
  readonly silent?: readonly string[];
  /** By node, the functions that a plan can call, where that is known. Absent: nowhere. */
  readonly functions?: ReadonlyMap<string, readonly string[]>;
  /** The nodes whose programs change files. Absent: none. */
  readonly changing?: readonly string[];
}

/** What a fault-free run has shown of a service: a system with a database or an HTTP client. */
export interface Calibration {
  /** When requests and faults start, in microseconds: the service is ready by then. */
  readonly start: Micros;
  /** How long one request keeps the service from serving others, in microseconds. */
  readonly serviceTime: Micros;
  /** False if a program fails at every start: faults would only hide that. */
  readonly starts: boolean;
  /** By database, the phases that its sessions have reached. */
  readonly phases: ReadonlyMap<string, readonly SessionPhase[]>;
  readonly habits: ProgramHabits;
}
