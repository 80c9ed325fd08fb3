import type { FaultPlan } from '../../primitives/plan/fault-plan.ts';
import type { Measure } from '../../checks/property/measure.ts';
import type { RunResult, TraceEvent } from '../../world/spec/run-spec.ts';
import type { AcceptedFailure } from '../../checks/property/accepted-failure.ts';
import type { Violation } from '../../checks/property/violation.ts';
import type { Obligations } from '../../checks/property/obligations.ts';
import type { TraceError } from './trace-error.ts';

/** The version of the trace format that is written, and the only one that is read. */
export const TRACE_SCHEMA = 1;

/** How many of a number of runs have failed. */
export interface FailureRate {
  readonly failures: number;
  readonly runs: number;
}

/** The first line of a trace: everything that determines the run. */
export interface TraceHeader {
  readonly schema: typeof TRACE_SCHEMA;
  /** The version of Lockstep that wrote the trace. */
  readonly lockstep: string;
  readonly scenario: string;
  /** The name of the scenario that actually ran, if it differs from the one that `scenario` names. */
  readonly substitute?: string;
  readonly seed: number | string;
  readonly plan: FaultPlan;
  /** Further data that determines the run. It is opaque to the simulator, and is passed back on replay. */
  readonly configuration: unknown;
  /** A digest of the code that ran, so that a replay can detect a change. */
  readonly codeDigest: string;
  /** How often nearby runs failed with that code. Present only if shrinking has measured it. */
  readonly nearby?: FailureRate;
  /** The encoded run that this one was shrunk from, which the check of a fix makes too. */
  readonly origin?: string;
  /** What the run had to show, so that a replay gets the same verdict. Default: nothing. */
  readonly obligations?: Obligations;
  /** The failures that the run accepted. A replay accepts these and no others. Default: none. */
  readonly accept?: readonly AcceptedFailure[];
}

/** The last line of a trace: the outcome. */
export interface TraceFooter {
  readonly verdict: RunResult['verdict'];
  readonly events: number;
  /** The hash of the run's events, as 16 hexadecimal digits. */
  readonly hash: string;
  readonly measures: Readonly<Record<string, Measure>>;
  readonly violation: Violation | null;
  /** The digest of the header line, as 16 hexadecimal digits. It reveals an edited header. */
  readonly headerDigest: string;
}

/** Line-by-line access to the text of a trace, which may be too long for one string. */
export interface TraceText {
  readonly lineCount: number;
  /** Returns the line at a zero-based index, without its line break. */
  line(index: number): string;
}

/**
 * The events of a trace, in order. Each is parsed on demand, because together they may not fit into memory.
 */
export interface TraceEvents {
  readonly count: number;
  /** Returns the event at a zero-based index, which is on line `index + 2`, or undefined beyond the last. */
  at(index: number): TraceEvent | undefined;
  /** Returns the text of that event, if it is kept. A replay that gives the same text need not parse it. */
  lineAt?(index: number): string | undefined;
}

/** A parsed trace. */
export interface Trace {
  readonly header: TraceHeader;
  readonly events: TraceEvents;
  readonly footer: TraceFooter;
  /** The digest of the header line as it is in the file, as 16 hexadecimal digits. */
  readonly headerDigest: string;
  /** What is wrong with the first event that cannot be shown. A replay reports such an event as a difference. */
  readonly malformed?: TraceError;
}

/** The fields of a run's result that a trace's footer stores. */
export type TracedResult = Pick<RunResult, 'verdict' | 'events' | 'hash' | 'measures' | 'violation'>;

/** Builds the footer of a trace from a run's result. */
export function footerOf(result: TracedResult, headerDigest: string): TraceFooter {
  const { verdict, events, hash, measures, violation } = result;
  // Clues depend on who observes the run, and subject and signature only serve reports, so a replay compares none.
  const withoutClues = ({ clues: _, subject: __, signature: ___, ...found }: Violation): Violation => found;
  return { verdict, events, hash, measures, violation: violation && withoutClues(violation), headerDigest };
}
