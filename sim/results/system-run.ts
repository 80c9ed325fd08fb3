import type { Micros } from '../clock/micros.ts';
import type { FaultPlan, MicrosRange } from '../plan/fault-plan.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { SystemWords } from '../property/system-words.ts';
import type { PropertyInfo, Watch } from '../property/property.ts';
import type { RunResult, RunSpec } from '../world/spec/run-spec.ts';
import type { Attempts } from './attempts.ts';
import type { ClientWait } from './client-wait.ts';
import type { Finding, RunAccount, RunCounts } from './finding.ts';
import type { ReportText } from './report-text.ts';
import type { ServiceLevel } from './service-level.ts';

/** One run of a system: everything that the command needs to make, report, trace and replay it. */
export interface SystemRun<T extends ProcessTypes> {
  /** What the run is called: the name of its scenario or of its system. */
  readonly scenario: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  readonly seed: number | string;
  readonly plan: FaultPlan;
  /** How many clients reports count. Default: all nodes that are not members. */
  readonly clients?: number;
  /** What reports call a member, in the singular. Default: `node`. */
  readonly nodeNoun?: string;
  /** The properties that are checked. */
  readonly properties: readonly PropertyInfo[];
  /** What the header of a trace says beside seed and plan, as JSON: the same run follows from it. */
  readonly configuration: unknown;
  readonly words?: SystemWords;
  /** The run as the world takes it. Each call gives a new one: a system may remember what it has seen of a run. */
  spec(): RunSpec<T>;
  /** Observes a run for its report. `whole`: also for what is only reported of single runs. */
  observe?(whole: boolean): RunObserver<T>;
}

/** Observes one run. */
export interface RunObserver<T extends ProcessTypes> {
  /** To be given to the world. */
  readonly watches: readonly Watch<T>[];
  /** What was found, once the run is over. */
  findings(result: RunResult): RunFindings;
}

/** What a report has beside the verdict. */
export interface RunFindings {
  /** The system's own part of the report: what operators would have seen, for instance. */
  readonly operator?: ReportText;
  /** What needs attention, whatever the verdict is. Absent: nothing, as for the next. */
  readonly findings?: readonly Finding[];
  /** The findings and counts are all expected effects of faults that the seed generated: only `--verbose` lists them. */
  readonly isRoutine?: true;
  /** One-way latency of the network without a fault. */
  readonly latency?: MicrosRange;
  /** The planned time with faults, which scenarios call `duration`. The rest of the run is its recovery. */
  readonly duration?: Micros;
  /** What a campaign adds up beside findings of the same kind. */
  readonly counts?: RunCounts;
  /** What clients got; absent: they asked for nothing, or the run is one of a campaign. */
  readonly service?: ServiceLevel;
  /** Each of their waits. Absent where {@link RunFindings.service} is. */
  readonly waits?: readonly ClientWait[];
  /** What a report says in a form of the system's own; worked out only where it is told. Absent: the findings are all there is. */
  readonly account?: () => RunAccount;
  /** What became of the programs that nodes run, in the order of their first start. Absent: the system has none. */
  readonly programs?: readonly ProgramRecord[];
  /** What was tried, and what came of it: where nothing succeeds, whatever holds has shown nothing. Absent: nothing, or it is not known. */
  readonly attempts?: readonly Attempts[];
}

/** How often a program has started and ended in a run. */
export interface ProgramRecord {
  /** The name of its node. */
  readonly node: string;
  readonly starts: number;
  /** How often it has ended by itself: not by a loss of power, nor by a signal. */
  readonly ends: number;
  /** Why it ended last, if by an error. `place`: the innermost line of its own files, `server.ts:3:7`; null: not known. */
  readonly lastError: { readonly message: string; readonly place: string | null } | null;
  /** Set if the run ended because every start failed. `log`: the last lines before the last exit. */
  readonly neverStarted?: { readonly log: readonly string[] };
}
