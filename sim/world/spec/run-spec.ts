import type { Micros } from '../../primitives/clock/micros.ts';
import type { EventOrder } from '../../primitives/plan/event-order.ts';
import type { FaultPlan } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { ReportFormatters } from '../../checks/property/report-formatters.ts';
import type { Measure, PropertyFamily, PropertyKind, Watch } from '../../checks/property/property.ts';
import type { RunSpan, System, WorldProfile } from './system.ts';
import type { Violation } from '../../checks/property/violation.ts';
import type { AcceptedFailure, AcceptedResult } from '../../checks/property/accepted-failure.ts';
import type { ExcusedChecks, Exemption } from '../../checks/property/excuse.ts';
import type { Claim } from '../../checks/property/claim.ts';

/** Everything that determines a run. The same spec gives the same events on every machine. */
export interface RunSpec<T extends ProcessTypes> {
  /** An integer from 0 to 2^53−1, or any string. */
  readonly seed: number | string;
  readonly system: System<T>;
  readonly profile: WorldProfile;
  readonly plan: FaultPlan;
  readonly span: RunSpan;
  /** An explicit order of all events, which overrides `profile`, `plan` and `span`. Default: the seed decides. */
  readonly order?: EventOrder;
  /** The properties, with their monitors. */
  readonly families: readonly PropertyFamily<T>[];
  /** Ids of the properties to check. Default: all of `families`. */
  readonly properties?: readonly string[];
  /** The known failures that are counted, and do not fail the run. Default: none. */
  readonly accept?: readonly AcceptedFailure[];
  /** Factories of monitors that observe the run without checking it. Default: none. */
  readonly watch?: Watch<T> | readonly Watch<T>[];
  /** Receives every event as a flat record, in order. Default: no trace is built. */
  readonly trace?: TraceSink;
  /**
   * The formatters for messages and notes in a gate's report, unless the gate has a `vocabulary`. Default:
   * raw data.
   */
  readonly words?: ReportFormatters;
}

/** Receives a run's events as JSON-serialisable records (see `reports/trace-format.md`). Return false to stop the run. */
export interface TraceSink {
  event(record: TraceEvent): boolean;
}

/** One line of a trace. `t` is true time in microseconds; which other fields there are depends on `e`. */
export interface TraceEvent {
  readonly n: number;
  readonly t: Micros;
  readonly e: string;
  readonly [field: string]: unknown;
}

/** The bound that applies in place of a property's own, which the settings cannot meet. */
export interface DerivedBound {
  readonly bound: number;
  readonly reason: string;
}

/** The result of one property in one run. */
export interface PropertyResult {
  readonly id: string;
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly status: 'held' | 'violated' | 'not-exercised';
  /** Number of checks in which its precondition held. */
  readonly exercised: number;
  /** Why the run ended before the property could be decided, if it did. Its status is then `not-exercised`. */
  readonly undecided?: string;
  /** A sentence that names the option that would decide it, if one is known. */
  readonly remedy?: string;
  /** The checks that were exempt or undecided, by cause. Absent if there were none. */
  readonly excused?: readonly ExcusedChecks[];
  /** The exempt checks that have lasted for some time, in the order in which they began. Absent if there were none. */
  readonly exemptions?: readonly Exemption[];
  /** See `Reporter.deriveBound`. */
  readonly derivedBound?: DerivedBound;
  /** The settings that rule out what the property promises, if any. Its status is then `not-exercised`. */
  readonly exemption?: string;
  /** Why none of its checks could have failed, if so. Its status is then `not-exercised`. */
  readonly couldNotFail?: string;
  /** Set if it is not exercised although it was reached: it is undecided, had nothing to inspect, or an accepted failure. */
  readonly isWaived?: true;
}

/** Event counts of a run. */
export interface WorldCounts {
  readonly sent: number;
  readonly delivered: number;
  readonly lost: number;
  readonly duplicated: number;
  readonly dropped: number;
  readonly timers: number;
  readonly saves: number;
  readonly crashes: number;
  readonly restarts: number;
  readonly requests: number;
  readonly responses: number;
  /** Injected faults, by kind. */
  readonly faults: Readonly<Record<string, number>>;
}

/** The result of a run. */
export interface RunResult {
  readonly verdict: 'passed' | 'violated';
  readonly virtualMicros: Micros;
  readonly events: number;
  /** Rolling hash of all events, as 16 hexadecimal digits. Runs are equal if this and `outcomeHash` are. */
  readonly hash: string;
  /** Rolling hash of the responses to the plan's requests and calls, which are not events. Absent if there were none. */
  readonly outcomeHash?: string;
  readonly properties: readonly PropertyResult[];
  readonly measures: Readonly<Record<string, Measure>>;
  readonly violation: Violation | null;
  /** What became of each entry of {@link RunSpec.accept}, unless its property is not selected. Absent without that field. */
  readonly accepted?: readonly AcceptedResult[];
  readonly counts: WorldCounts;
  /** Set if the run ended early for lack of progress; see {@link RunSpan.stall}. */
  readonly stalled?: true;
  /** The node whose program failed at every start, if the run ended for that reason. It has tested nothing. */
  readonly neverStarted?: string;
  /** Numbers of the steps of {@link RunSpec.order} that could not occur, from 1. */
  readonly skippedSteps?: readonly number[];
  /** What monitors have claimed, such as that an invariant reads a field which never exists. Absent if nothing. */
  readonly monitorObligations?: readonly Claim[];
  /** What the system was still waiting for at the end; null if nothing, or unknown. */
  readonly waitingFor: string | null;
}
