import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultPlan, MicrosRange, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { OmittedFaults } from '../../primitives/plan/omitted-faults.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { ReportFormatters } from '../../checks/property/report-formatters.ts';
import type { PropertyInfo, Watch } from '../../checks/property/property.ts';
import type { FailureRate } from '../trace/trace-format.ts';
import type { RunResult, RunSpec } from '../../world/spec/run-spec.ts';
import type { Features } from './activity.ts';
import type { Attempts } from './attempts.ts';
import type { ClientWait } from './client-wait.ts';
import type { RunAccount, RunCounts } from './finding.ts';
import type { ReportText } from './report-text.ts';
import type { ServiceLevel } from './service-level.ts';
import type { Claim, Finding } from '../../checks/property/claim.ts';
import type { Obligations } from '../../checks/property/obligations.ts';

/** One run of a system: everything that the command needs to execute, report, trace and replay it. */
export interface SystemRun<T extends ProcessTypes> {
  /** The name of the run's scenario, or of its system. */
  readonly scenario: string;
  /** The name of the scenario that actually ran, if it differs from the one that `scenario` names. */
  readonly substitute?: string;
  readonly seed: number | string;
  readonly plan: FaultPlan;
  /** The number of clients that reports state. Default: the number of nodes that are not members. */
  readonly clients?: number;
  /** The singular noun for a member in reports. Default: `node`. */
  readonly nodeNoun?: string;
  /** The properties that are checked. */
  readonly properties: readonly PropertyInfo[];
  /** JSON for the trace's header. With the seed and the plan, it determines the run. */
  readonly configuration: unknown;
  /** See {@link TraceHeader.nearby}. */
  readonly nearby?: FailureRate;
  /** See {@link TraceHeader.origin}. */
  readonly origin?: string;
  /** See {@link TraceHeader.obligations}. */
  readonly obligations?: Obligations;
  readonly words?: ReportFormatters;
  /**
   * Returns the specification from which a world is created. Each call returns a new one, because a system
   * may keep state during a run.
   */
  spec(): RunSpec<T>;
  /**
   * Creates an observer for the run's report. If `whole` is true, it also collects the details that are
   * reported only for single runs.
   */
  observe?(whole: boolean): RunObserver<T>;
}

/** Collects data during one run, and derives the run's findings from it. */
export interface RunObserver<T extends ProcessTypes> {
  /** The watches to attach to the run's world. */
  readonly watches: readonly Watch<T>[];
  /** Returns the findings, after the run has ended. `earlier` has those of the observers before it. */
  findings(result: RunResult, earlier?: readonly Finding[]): RunFindings;
}

/** A spec that a system has built. It carries the observer of the system's findings, for callers that have only the spec. */
export interface ObservedSpec<T extends ProcessTypes> extends RunSpec<T> {
  readonly observe?: () => RunObserver<T>;
}

/** The content of a run's report apart from the verdict. */
export interface RunFindings {
  /** The system's own part of the report, such as what operators would have seen. */
  readonly operator?: ReportText;
  /** Observations that need attention, whatever the verdict is. Absent if there are none. */
  readonly findings?: readonly Finding[];
  /**
   * Set if all findings and counts are expected effects of generated faults. Only `--verbose` then lists
   * them.
   */
  readonly isRoutine?: true;
  /** What else speaks against the run, apart from its properties, and what it has met. Absent if nothing. */
  readonly claims?: readonly Claim[];
  /** See {@link SystemInput.features}. */
  readonly features?: Features;
  /** The number of members that form the system at the start. Reports call the others spares. Default: all. */
  readonly initialMembers?: number;
  /** One-way latency of the network without a fault. */
  readonly latency?: MicrosRange;
  /** The planned time with faults, which scenarios call `duration`. The rest of the run is its recovery. */
  readonly duration?: Micros;
  /** The counts that a campaign sums over its runs, in addition to the findings of each kind. */
  readonly counts?: RunCounts;
  /**
   * The service that clients received. Absent if they sent no requests, or if the run is part of a campaign.
   */
  readonly service?: ServiceLevel;
  /** Every client request with its waiting time. Present only together with {@link RunFindings.service}. */
  readonly waits?: readonly ClientWait[];
  /**
   * Computes the system's own report of the run, and is called only if that is printed. By default, the
   * report shows just the findings.
   */
  readonly account?: () => RunAccount;
  /**
   * The starts and exits of each program, in the order of their first start. Absent if the system has no
   * programs.
   */
  readonly programs?: readonly ProgramRecord[];
  /**
   * The attempted requests, operations and connections, with their outcomes. If none succeeds, the properties
   * hold vacuously. Absent if there were none, or if they are not counted.
   */
  readonly attempts?: readonly Attempts[];
  /** The faults that may have hidden a bug, by repairing it or by excusing its errors. Set only if the run has passed. */
  readonly suspectedFaults?: OmittedFaults;
  /** The requests that programs have got, oldest first. Control runs compare them, and no report has them. */
  readonly exchanges?: readonly Exchange[];
}

/** A request to a program, and what has become of it. */
export interface Exchange extends TimedRequest {
  /** The groups of requests with which it is compared: its kind, those of that kind from its client, and its URL. */
  readonly groups: readonly string[];
  /** What it has got in place of a success, such as `the status 401`. Null if it was granted. */
  refusal: string | null;
  /** The time by which all faults that had begun before its response were over. -Infinity before the first fault. */
  faultsEndAt: Micros;
  /** Whether it may have taken effect although it has failed, as when its response is lost. */
  isUncertain: boolean;
  /** The request that takes its place in a run that omits it, if any. */
  readonly substitute?: unknown;
}

/** The starts and exits of one program in a run. */
export interface ProgramRecord {
  /** The name of the program's node. */
  readonly node: string;
  readonly starts: number;
  /** The number of times that the program exited by itself, and not because of a power loss or a signal. */
  readonly ends: number;
  /**
   * The error that last terminated the program, or null. `place` is the innermost location in its own files,
   * such as `server.ts:3:7`, or null if that is unknown.
   */
  readonly lastError: { readonly message: string; readonly place: string | null } | null;
  /** Set if the run ended because every start failed. `log`: the last lines before the last exit. */
  readonly neverStarted?: { readonly log: readonly string[] };
}
