import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange, Version } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';

/**
 * Read-only view of the whole simulation at the current event, for monitors and for resolving symbols. Processes never
 * see it.
 */
export interface WorldView<T extends ProcessTypes> {
  /** True time, in microseconds since the start of the run. */
  readonly now: Micros;
  /** Number of events handled so far. */
  readonly events: number;
  /** The number of the event that is being handled. Undefined between events, as in a wake-up or at the end of the run. */
  readonly currentEvent?: number | undefined;
  readonly nodeCount: number;
  name(node: NodeIndex): string;
  isMember(node: NodeIndex): boolean;
  /** Whether the node is powered on. A paused or saving node is up. */
  isUp(node: NodeIndex): boolean;
  /** Whether the node is paused or suspended. */
  isPaused(node: NodeIndex): boolean;
  /** True time at which the current save started, or -1 if there is none. */
  savingSince(node: NodeIndex): Micros;
  /** True time of arrival of the last input that has waited for the node, and whose step has begun. All earlier steps are released. */
  takenUntil?(node: NodeIndex): Micros;
  /**
   * The state after the last step whose saves are durable; undefined while the node is down. A save that completes
   * during a pause shows in `durable` at once, and here when the node resumes.
   */
  state(node: NodeIndex): T['State'] | undefined;
  /** The durable image; undefined when blank or corrupt. */
  durable(node: NodeIndex): T['Durable'] | undefined;
  /** The node's own clock, in microseconds. */
  localClock(node: NodeIndex): Micros;
  /** The earliest true time at which the node's clock reaches `local`, at its current rate. */
  trueTimeOf(node: NodeIndex, local: Micros): Micros;
  /** The clock's current drift, in parts per million. */
  driftPpm(node: NodeIndex): number;
  /** Number of times that the node has started. */
  starts(node: NodeIndex): number;
  /** The version that the node last started, or a migration's progress. Undefined if it has only one version. */
  version?(node: NodeIndex): VersionState | undefined;
  /** See {@link System.sources}. */
  sources?(): readonly string[];
  /** See {@link System.invariantGuard}. */
  readonly invariantGuard?: InvariantGuard | undefined;
  /** See {@link System.standingOf}. */
  standingOf?(node: NodeIndex): Standing | undefined;
  /** Whether both nodes run, and no fault cuts, holds up, slows or thins out the links between them, or affects their disks. */
  linkWorks?(a: NodeIndex, b: NodeIndex): boolean;
  /** The link's current condition. */
  link(from: NodeIndex, to: NodeIndex): LinkView;
  /**
   * On a FIFO link, the arrival time of the last message sent so far; later messages cannot arrive sooner. 0 on a link
   * that reorders.
   */
  heldUpUntil(from: NodeIndex, to: NodeIndex): Micros;
  /** A counter that increases whenever a fault, or the condition of a node or link, changes. */
  readonly conditionVersion: number;
  /** True time at which the recovery starts: all faults are healed, and no more are injected. */
  readonly recoveryFrom: Micros;
  /** True time at which the run ends, unless a monitor extends it. Absent if the order of events is given. */
  readonly plannedEnd?: Micros;
  /** True time up to which properties may wait for a recovery. Absent without {@link RunSpan.maxRecovery}. */
  readonly latestEnd?: Micros;
  /** See {@link RunSpan.maxClockJump}. Absent without `latestEnd`. */
  readonly maxClockJump?: Micros;
  /**
   * Runs `work`, which calls a node's own code to see how it would respond. Such a call is no event of the run, so it
   * prints nothing and stops at no breakpoint.
   */
  readonly inspect?: <R>(work: () => R) => R;
}

/** Evaluates an invariant, and describes each call of the real clock, of random numbers or of timers in it, with its line. */
export type InvariantGuard = (evaluate: () => void, onCall: (call: string) => void) => void;

/** See {@link WorldView.inspect}. */
export type Inspect = NonNullable<WorldView<ProcessTypes>['inspect']>;

/**
 * How current the data of a consensus cluster's member must be. A `deposed` one claims to lead, but a later term has had
 * a leader. One that is `behind` has applied less than another member has.
 */
export type Standing = 'deposed' | 'leads-behind' | 'behind' | 'current';

/** The progress of a deployment at one node: the version that it runs, or the state of a migration. */
export type VersionState = Version | 'unmigrated' | 'migrating' | 'migrated';

/** The current condition of a directed link. */
export interface LinkView {
  readonly cut: boolean;
  readonly clogged: boolean;
  /** Chance that a message is lost, from 0 to 1. */
  readonly loss: number;
  readonly latency: MicrosRange;
}
