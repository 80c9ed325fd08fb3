import type { Attempts, Finding, Measure, PropertyKind, PropertyResult, Violation } from '../../sim/index.ts';
import { evidenceFields, evidenceOf } from '../campaign/evidence.ts';
import type { ProgramEvidence } from '../campaign/evidence.ts';
import { nothingTested } from '../campaign/nothing-tested.ts';
import type { ChecklistRow } from '../checklist/checklist.ts';
import { runChecklist } from '../checklist/run-checklist.ts';
import type { KeptTest, ShrunkReport } from '../run/shrunk-report.ts';
import type { RunFiles, RunReport } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { explanationDocument } from './explanation-document.ts';
import { outageDocument, serviceDocument } from './service-document.ts';
import type { OutageDocument, ServiceDocument } from './service-document.ts';

/** A finding of the system. */
export type RemarkDocument = Omit<Finding, 'subjects'>;

/** `--json` of one run and of a replay. */
export interface RunDocument {
  /** What the system adds ({@link RunAccount.documents}). */
  readonly [field: string]: unknown;
  readonly schema: 1;
  readonly scenario: string;
  readonly seed: Seed;
  readonly verdict: 'passed' | 'violated';
  readonly virtualMs: number;
  readonly events: number;
  /** 16 hexadecimal digits. */
  readonly hash: string;
  /** Members of the cluster. */
  readonly nodes: number;
  /** The rows that the summary leads with. */
  readonly checklist: readonly ChecklistRow[];
  readonly properties: readonly PropertyDocument[];
  readonly measures: Readonly<Record<string, Measure>>;
  readonly violation?: ViolationDocument;
  readonly plan: PlanDocument;
  /** What clients got; absent: they asked for nothing. */
  readonly service?: ServiceDocument;
  /** The longest time of a second or more in which they asked and none was served; absent: there was none. */
  readonly outage?: OutageDocument;
  /** What else an operator would notice; absent: nothing. */
  readonly remarks?: readonly RemarkDocument[];
  /** Why it has tested nothing, in sentences; absent: it has tested something, or has violated a property. */
  readonly vacuous?: readonly string[];
  /** What was tried, by kind, and why it failed; absent: nothing, as for the next. */
  readonly attempts?: readonly Attempts[];
  /** How often the program of each node has started and ended, and its last error. */
  readonly programs?: readonly ProgramEvidence[];
  /** What shrinking has made of it. */
  readonly shrunk?: ShrunkDocument;
  /** The regression test that `--keep` has written for a shrunk scenario that passes. */
  readonly kept?: KeptTest;
  /** Present if the scenario was shrunk with another simulator, and its own run passed. */
  readonly recheck?: NonNullable<RunReport['recheck']>;
  /** Why its clients waited. */
  readonly explanation?: object;
  readonly files: RunFiles;
}

/** The smallest run that was found to fail in the same way. */
export interface ShrunkDocument {
  /** With this seed the file gives the run. */
  readonly scenario: string;
  readonly seed: Seed;
  readonly trace: string;
  readonly report: string;
  readonly faults: number;
  readonly requests: number;
  readonly nodes: number;
  readonly clients: number;
  readonly violation: ViolationDocument;
  /** Runs made to find it, and the real time that took. */
  readonly runs: number;
  readonly realMs: number;
  /** Whether nothing more can be spared, time was up, or Ctrl-C was pressed. */
  readonly ending: ShrunkReport['ending'];
  readonly robustness?: NonNullable<ShrunkReport['robustness']>;
  /** The regression test that `--keep` has written. */
  readonly kept?: KeptTest;
}

/** How one property fared in one run. */
export interface PropertyDocument {
  readonly id: string;
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly status: PropertyResult['status'];
  readonly exercised: number;
}

/** What went wrong, in short; the report and the trace have the details. */
export interface ViolationDocument {
  readonly property: string;
  readonly atMs: number;
  readonly node: string | null;
  readonly message: string;
  readonly versions?: NonNullable<Violation['versions']>;
  /** What programs wait for, repeated errors, and last log lines. */
  readonly clues?: NonNullable<Violation['clues']>;
}

/** The size of a fault plan: the plan itself stands in the trace's header. */
export interface PlanDocument {
  readonly faults: number;
  readonly shrunkFaults?: number;
  /** Faults and requests of the scenario that could not happen in this run; absent: none. */
  readonly skipped?: number;
}

/** The document of one run. */
export function runDocument(report: RunReport): RunDocument {
  const { result, findings = [], service } = report;
  const own = report.account?.().documents;
  // Like `properties`, only what applies to this run: a replay knows no others, and gives the same document.
  const applicable = report.properties.filter(({ id }) => result.properties.some((each) => each.id === id));
  return {
    schema: 1,
    scenario: report.scenario,
    seed: report.seed,
    verdict: result.verdict,
    virtualMs: result.virtualMicros / 1000,
    events: result.events,
    hash: result.hash,
    nodes: report.nodes,
    checklist: runChecklist({ result, properties: applicable }).rows,
    properties: result.properties.map(({ id, requirements, kind, status, exercised }) => {
      return { id, requirements, kind, status, exercised };
    }),
    measures: result.measures,
    ...(result.violation === null ? {} : { violation: violationDocument(result.violation) }),
    plan: planDocument(report.plan.faults.length, report.plan.skipped?.length ?? 0, report.shrunk),
    ...own?.findings,
    ...(service?.outages && { outage: outageDocument(service.outages.longest) }),
    ...(findings.length > 0 && { remarks: findings.map(({ subjects: _, ...remark }) => remark) }),
    ...triedFields(report),
    ...(service && { service: serviceDocument(service) }),
    ...own?.facts,
    ...(report.shrunk === undefined ? {} : { shrunk: shrunkDocument(report.shrunk) }),
    ...(report.explanation !== undefined && { explanation: explanationDocument(report.explanation) }),
    ...(report.recheck && { recheck: report.recheck }),
    ...(report.kept && { kept: report.kept }),
    files: report.files,
  };
}

function triedFields(report: RunReport): Pick<RunDocument, 'vacuous' | 'attempts' | 'programs'> {
  const evidence = evidenceOf(report);
  const vacuous = report.result.violation === null ? nothingTested(evidence) : [];
  return { ...(vacuous.length === 0 ? {} : { vacuous }), ...evidenceFields(evidence) };
}

/** The size of a plan, as runs and campaigns show it. */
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

/** What shrinking has made of a failure, as runs and campaigns show it. */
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

/** A violation as runs and campaigns show it. */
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
