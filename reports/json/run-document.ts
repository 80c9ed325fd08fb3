import type { Attempts, Finding, Measure, PropertyResult, Violation } from '../../sim/index.ts';
import { acceptedField } from '../campaign/accepted-tally.ts';
import type { AcceptedSummary } from '../campaign/accepted-tally.ts';
import { evidenceFields, evidenceOf } from '../campaign/evidence.ts';
import type { ProgramEvidence } from '../campaign/evidence.ts';
import type { ChecklistRow } from '../checklist/checklist.ts';
import { runChecklist } from '../checklist/run-checklist.ts';
import type { KeptTest, ShrunkReport } from '../run/shrunk-report.ts';
import type { RunFiles, RunReport } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { explanationDocument } from './explanation-document.ts';
import { outageDocument, serviceDocument } from './service-document.ts';
import type { OutageDocument, ServiceDocument } from './service-document.ts';
import { totalsFields, totalsOf } from '../campaign/run-totals.ts';
import type { RunTotals } from '../campaign/run-totals.ts';
import { acceptedInRun, runResult, runVerdict, untestedReasons } from '../verdict/run-verdict.ts';
import type { Outcome } from '../verdict/verdict.ts';
import { claimFields } from '../verdict/verdict-texts.ts';
import type { ClaimFields } from '../verdict/verdict-texts.ts';

/** A finding that the system reports about a run, in JSON output. */
export type RemarkDocument = Omit<Finding, 'subjects' | 'atMicros'>;

/** The `--json` output of a single run or a replay. */
export interface RunDocument extends Partial<RunTotals>, ClaimFields {
  /** Extra fields that the system adds ({@link RunAccount.documents}). */
  readonly [field: string]: unknown;
  readonly schema: 1;
  readonly scenario: string;
  readonly seed: Seed;
  /** It is `passed` or `violated`, unless completeness is required. */
  readonly verdict: Outcome;
  /** The word at the head of the report, whether or not completeness is required. */
  readonly outcome: Outcome;
  /** Whether something was tested, and every check was decided. */
  readonly complete: boolean;
  readonly virtualMs: number;
  readonly events: number;
  /** The run's hash, as 16 hexadecimal digits. */
  readonly hash: string;
  /** The number of cluster members. */
  readonly nodes: number;
  /** The rows of the checklist at the top of the summary. */
  readonly checklist: readonly ChecklistRow[];
  readonly properties: readonly PropertyDocument[];
  readonly measures: Readonly<Record<string, Measure>>;
  readonly violation?: ViolationDocument;
  /** The failures that the system accepts, and whether the run had them. Absent if it accepts none. */
  readonly accepted?: AcceptedSummary;
  readonly plan: PlanDocument;
  /** The availability and latency that clients observed. Absent if they made no requests. */
  readonly service?: ServiceDocument;
  /**
   * The longest period of a second or more in which no client request was served. Absent if there was none.
   */
  readonly outage?: OutageDocument;
  /** Other findings that an operator would notice. Absent if there are none. */
  readonly remarks?: readonly RemarkDocument[];
  /**
   * Sentences that explain why the run tested nothing. Absent if it tested something or violated a property.
   */
  readonly vacuous?: readonly string[];
  /**
   * The attempted requests, operations and connections, with the reasons of their failures. Absent if there
   * were none.
   */
  readonly attempts?: readonly Attempts[];
  /**
   * How often each node's program started and exited, and its last error. Absent if there are no programs.
   */
  readonly programs?: readonly ProgramEvidence[];
  /** The result of shrinking the failure. */
  readonly shrunk?: ShrunkDocument;
  /**
   * The files of the regression test that `--keep` has written, if the run was of a shrunk scenario and
   * passed.
   */
  readonly kept?: KeptTest;
  /** The search in nearby runs. Present if a trace or a shrunk scenario has recorded a failure, and its run passed. */
  readonly recheck?: NonNullable<RunReport['recheck']>;
  /** The explanation of why clients waited. */
  readonly explanation?: object;
  readonly files: RunFiles;
}

/** The smallest run that was found to fail in the same way. */
export interface ShrunkDocument {
  /** The path of the shrunk scenario file, which reproduces the run with `seed`. */
  readonly scenario: string;
  readonly seed: Seed;
  readonly trace: string;
  readonly report: string;
  readonly faults: number;
  readonly requests: number;
  readonly nodes: number;
  readonly clients: number;
  readonly violation: ViolationDocument;
  /** The number of runs that shrinking made. `realMs` is their wall-clock time. */
  readonly runs: number;
  readonly realMs: number;
  /** Why shrinking stopped: nothing more could be removed, time ran out, or the user pressed Ctrl-C. */
  readonly ending: ShrunkReport['ending'];
  readonly robustness?: NonNullable<ShrunkReport['robustness']>;
  /** The regression test that `--keep` has written. */
  readonly kept?: KeptTest;
}

/** The result of one property in one run, in JSON output. */
type PropertyDocument = Pick<
  PropertyResult,
  'id' | 'requirements' | 'kind' | 'status' | 'exercised' | 'undecided' | 'excused' | 'exemptions'
>;

/** A summary of a violation in JSON output. The report and the trace have the details. */
export interface ViolationDocument {
  readonly property: string;
  readonly atMs: number;
  readonly node: string | null;
  readonly message: string;
  readonly versions?: NonNullable<Violation['versions']>;
  /** Debugging hints: what the programs are waiting for, their repeated errors, and their last log lines. */
  readonly clues?: NonNullable<Violation['clues']>;
}

/** The size of a fault plan. The plan itself is in the trace's header. */
export interface PlanDocument {
  readonly faults: number;
  readonly shrunkFaults?: number;
  /**
   * The number of the scenario's faults and requests that were skipped in this run. Absent if there were
   * none.
   */
  readonly skipped?: number;
}

/** Converts the report of one run to its `--json` output. */
export function runDocument(report: RunReport, requiresComplete = false): RunDocument {
  const { result, findings = [], service } = report;
  const verdict = runVerdict(report);
  const vacuous = untestedReasons(report);
  const own = report.account?.().documents;
  // Like `properties`, only what applies to this run: a replay knows no others, and gives the same document.
  const applicable = report.properties.filter(({ id }) => result.properties.some((each) => each.id === id));
  return {
    schema: 1,
    scenario: report.scenario,
    seed: report.seed,
    verdict: runResult(verdict, requiresComplete),
    outcome: verdict.outcome,
    complete: verdict.isComplete,
    ...claimFields(verdict),
    virtualMs: result.virtualMicros / 1000,
    events: result.events,
    hash: result.hash,
    nodes: report.nodes,
    checklist: runChecklist({ ...report, properties: applicable }).rows,
    properties: result.properties.map(
      ({ id, requirements, kind, status, exercised, undecided, excused, exemptions }) => ({
        id,
        requirements,
        kind,
        status: verdict.observed.some(({ property }) => property === id) ? 'violated' : status,
        exercised,
        ...(undecided !== undefined && { undecided }),
        ...(excused && { excused }),
        ...(exemptions && { exemptions }),
      }),
    ),
    measures: result.measures,
    ...(result.violation === null ? {} : { violation: violationDocument(result.violation) }),
    ...acceptedField(acceptedInRun(report, report.seed)),
    plan: planDocument(report.plan.faults.length, report.plan.skipped?.length ?? 0, report.shrunk),
    ...totalsFields(totalsOf(report)),
    ...own?.findings,
    ...(service?.outages && { outage: outageDocument(service.outages.longest) }),
    ...(findings.length > 0 && {
      remarks: findings.map(({ subjects: _, atMicros: __, ...remark }) => remark),
    }),
    ...(vacuous.length > 0 && { vacuous }),
    ...evidenceFields(evidenceOf(report)),
    ...(service && { service: serviceDocument(service) }),
    ...own?.facts,
    ...(report.shrunk === undefined ? {} : { shrunk: shrunkDocument(report.shrunk) }),
    ...(report.explanation !== undefined && { explanation: explanationDocument(report.explanation) }),
    ...(report.recheck && { recheck: report.recheck }),
    ...(report.kept && { kept: report.kept }),
    files: report.files,
  };
}

/** Returns the size of a plan for the JSON output of runs and campaigns. */
export function planDocument(
  faults: number,
  skipped: number,
  shrunk: ShrunkReport | undefined,
): PlanDocument {
  return {
    faults,
    ...(shrunk === undefined ? {} : { shrunkFaults: shrunk.after.faults }),
    ...(skipped === 0 ? {} : { skipped }),
  };
}

/** Converts the result of shrinking for the JSON output of runs and campaigns. */
export function shrunkDocument(shrunk: ShrunkReport): ShrunkDocument {
  const { scenario, seed, trace, report, after, violation, attempts, realMs, ending } = shrunk;
  const { faults, requests, nodes, clients } = after;
  return {
    scenario,
    seed,
    trace,
    report,
    faults,
    requests,
    nodes,
    clients,
    violation: violationDocument(violation),
    runs: attempts,
    realMs: Math.round(realMs),
    ending,
    ...(shrunk.robustness && { robustness: shrunk.robustness }),
    ...(shrunk.kept && { kept: shrunk.kept }),
  };
}

/** Converts a violation for the JSON output of runs and campaigns. */
export function violationDocument({
  property,
  atMicros,
  node,
  message,
  versions,
  clues,
}: Violation): ViolationDocument {
  return {
    property,
    atMs: atMicros / 1000,
    node,
    message,
    ...(versions && { versions }),
    ...(clues && { clues }),
  };
}
