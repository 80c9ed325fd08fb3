import type { Micros } from '../clock/micros.ts';
import type { EventOrder } from '../plan/event-order.ts';
import type { FaultPlan } from '../plan/fault-plan.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { Measure, PropertyFamily, PropertyKind, Watch } from '../property/property.ts';
import type { RunSpan, System, WorldProfile } from './system.ts';
import type { VersionState } from './world-view.ts';

/** Everything that decides a run. The same spec gives the same run, event by event, everywhere. */
export interface RunSpec<T extends ProcessTypes> {
  /** An integer from 0 to 2^53−1, or any other text. */
  readonly seed: number | string;
  readonly system: System<T>;
  readonly profile: WorldProfile;
  readonly plan: FaultPlan;
  readonly span: RunSpan;
  /** All events of the run: then profile, plan and span say nothing. Absent: the seed decides their order. */
  readonly order?: EventOrder;
  readonly families: readonly PropertyFamily<T>[];
  /** Ids of the properties to check; absent: all of the families'. */
  readonly properties?: readonly string[];
  /** Makes monitors that receive everything and check nothing; absent: there are none, at no cost. */
  readonly watch?: Watch<T> | readonly Watch<T>[];
  /** Receives every event as a flat record, in order; absent: no trace is built. */
  readonly trace?: TraceSink;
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

/** How a property fared in one run. */
export interface PropertyResult {
  readonly id: string;
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly status: 'held' | 'violated' | 'not-exercised';
  /** How often its antecedent was true. */
  readonly exercised: number;
}

/** What went wrong in a run. */
export interface Violation {
  readonly property: string;
  readonly atMicros: Micros;
  /** Name of the node concerned. */
  readonly node: string | null;
  readonly others: readonly string[];
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
  /** What led to it, where one message stands for several causes. */
  readonly cause?: string;
  /** For a property that supports several others: the id of the one at stake here. */
  readonly protects?: string;
  /** What to change where the system was set up in such a way that this could not but happen. */
  readonly remedy?: string;
  /** The message without names and values of this run: violations with the same one are counted as one failure. */
  readonly pattern?: string;
  /** Number of the event after which it was seen. */
  readonly event: number;
  /** Numbers of earlier events that show it. Absent: it follows from the nodes' states. */
  readonly evidence?: readonly number[];
  /** What the nodes that a deployment changes ran then, by name. Absent: there are none. */
  readonly versions?: Readonly<Record<string, VersionState>>;
}

/** What happened in the world, counted. */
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
  /** Faults that struck, by kind. */
  readonly faults: Readonly<Record<string, number>>;
}

/** The outcome of a run. */
export interface RunResult {
  readonly verdict: 'passed' | 'violated';
  readonly virtualMicros: Micros;
  readonly events: number;
  /** 16 hexadecimal digits: a rolling hash over all events. */
  readonly hash: string;
  readonly properties: readonly PropertyResult[];
  readonly measures: Readonly<Record<string, Measure>>;
  readonly violation: Violation | null;
  readonly counts: WorldCounts;
  /** There if it ended early because nothing made progress any more (see {@link RunSpan.stall}). */
  readonly stalled?: true;
  /** The numbers of the steps of {@link RunSpec.order} that could not happen, from 1. Absent: there are none. */
  readonly skippedSteps?: readonly number[];
  /** What the system still waited for at the end, in words; null when nothing, or when it cannot say. */
  readonly waitingFor: string | null;
}
