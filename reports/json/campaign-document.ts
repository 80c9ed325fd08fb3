import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { Claim } from '../../sim/checks/property/claim.ts';
import type { Attempts, Measure } from '../../sim/index.ts';
import type { NonMemberKind, OutageRuns, RefusalKind, UnservedRuns } from '../campaign/attention-tally.ts';
import { acceptedField } from '../campaign/accepted-tally.ts';
import type { AcceptedSummary } from '../campaign/accepted-tally.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { seedsToConfirm } from '../campaign/confirming-seeds.ts';
import { evidenceFields } from '../campaign/evidence.ts';
import type { ProgramEvidence } from '../campaign/evidence.ts';
import type { FailureKind } from '../campaign/failure-list.ts';
import type { ChecklistRow } from '../checklist/checklist.ts';
import type { RunFiles } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { planDocument, shrunkDocument, violationDocument } from './run-document.ts';
import type { PlanDocument, ShrunkDocument, ViolationDocument } from './run-document.ts';
import { outageDocument, recoveryDocument } from './service-document.ts';
import type { OutageDocument, RecoveryDocument } from './service-document.ts';
import { totalsFields } from '../campaign/run-totals.ts';
import type { RunTotals } from '../campaign/run-totals.ts';
import { campaignResult, campaignVerdict } from '../verdict/campaign-verdict.ts';
import type { Outcome } from '../verdict/verdict.ts';
import { claimFields } from '../verdict/verdict-texts.ts';
import type { ClaimFields } from '../verdict/verdict-texts.ts';

/** The `--json` output of a campaign. */
export interface CampaignDocument extends Partial<RunTotals>, ClaimFields {
  readonly schema: 1;
  readonly scenario: string;
  /** The inclusive range of seeds. The first `done` of them have run. */
  readonly seeds: { readonly from: number; readonly to: number; readonly done: number };
  /** The verdict over the seeds that have run, or `interrupted` if none has. It is `incomplete` only if completeness is required. */
  readonly verdict: Outcome;
  /** The word at the head of the report, whether or not completeness is required. */
  readonly outcome: Outcome;
  /** Whether all seeds have run, something was tested, and every check was decided. */
  readonly complete: boolean;
  /** The reason why not all requested seeds have run. Absent if all have. */
  readonly end?: Exclude<CampaignSummary['end'], 'ended'>;
  /** A hash over the hashes of the runs in seed order, as 16 hexadecimal digits. */
  readonly hash: string;
  readonly eventsPerSecond: number;
  readonly virtualPerReal: number;
  /** The rows of the checklist at the top of the summary. */
  readonly checklist: readonly ChecklistRow[];
  /** A failure under `observed` gives its property the status `violated` too. */
  readonly properties: readonly CampaignPropertyDocument[];
  /** The runs that have ended with a violation. It is empty if all failures are under `observed`. */
  readonly failures: readonly FailureDocument[];
  /** The number of failures beyond the 10,000 that `failures` lists. Absent if there are none. */
  readonly moreFailures?: number;
  /**
   * The failures grouped by property, kind of location, message pattern and cause. Absent if there are no failures.
   */
  readonly distinct?: readonly DistinctDocument[];
  /** The failures that the system accepts, and how many runs had them. Absent if it accepts none. */
  readonly accepted?: AcceptedSummary;
  readonly measures: Readonly<Record<string, Measure>>;
  /** By measure: the seed of the first run that had its maximum. */
  readonly seedsOfMax?: Readonly<Record<string, Seed>>;
  /** The path of the campaign's HTML report, if one was requested. */
  readonly page?: string;
  /**
   * The number of the scenario's faults and requests that were skipped, and of the runs that skipped any.
   * Absent if there were none.
   */
  readonly skipped?: { readonly items: number; readonly runs: number };
  /**
   * The refused operator requests, grouped by request and reason, the most frequent first. Absent if there
   * were none.
   */
  readonly refusedRequests?: readonly RefusalKindDocument[];
  /** The nodes that were running at the end without being members. Absent if there were none. */
  readonly nonMembers?: readonly NonMemberKind[];
  /**
   * The counts of client operations in the runs that left some unserved. Absent if there were no such runs.
   */
  readonly unservedOperations?: UnservedRuns;
  /**
   * The runs in which no client request was served for a second or more, and the longest such outage. Absent
   * if there were none.
   */
  readonly outages?: OutagesDocument;
  /** The slowest recovery from a fault in any run. */
  readonly recovery?: RecoveryDocument & { readonly seed: Seed };
  /**
   * Other findings that operators would notice, by kind. Each has the text of the first run, or of the run
   * with the highest `times`. Absent if there are none.
   */
  readonly remarks?: readonly Claim[];
  /** Sentences that explain why the campaign tested nothing. Absent if it tested something. */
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
}

/** The number of runs with a long outage for all clients, and the longest outage. */
interface OutagesDocument {
  readonly runs: number;
  readonly longest: OutageDocument & { readonly seed: Seed };
}

/** The result of one property over all runs, in a campaign's JSON output. */
type CampaignPropertyDocument = Pick<
  CampaignProperty,
  | 'id'
  | 'requirements'
  | 'kind'
  | 'status'
  | 'exercised'
  | 'runs'
  | 'undecidedRuns'
  | 'firstUndecided'
  | 'excused'
>;

/** One run that violated a property. */
export interface FailureDocument {
  readonly seed: Seed;
  readonly violation: ViolationDocument;
  /** The number of events up to the violation. */
  readonly events: number;
  readonly plan: PlanDocument;
  /** The result of shrinking. Only one failure of each kind is shrunk. */
  readonly shrunk?: ShrunkDocument;
  readonly files: RunFiles;
}

/** Operators' requests of one kind that were refused for the same reason. */
interface RefusalKindDocument {
  readonly request: string;
  readonly reason: string;
  readonly times: number;
  readonly runs: number;
  readonly firstSeed: Seed;
}

/** A group of similar failures, in a campaign's JSON output. */
interface DistinctDocument {
  /** The text that identifies the group, which the option `accept` takes as `failure`. */
  readonly signature: string;
  readonly property: string;
  readonly failures: number;
  readonly firstSeed: Seed;
  /** How many other seeds must pass until a fix is 95 % certain. */
  readonly seedsToConfirm: number;
}

/** Converts a campaign's summary to its `--json` output. */
export function campaignDocument(summary: CampaignSummary, requiresComplete = false): CampaignDocument {
  return {
    schema: 1,
    scenario: summary.scenario,
    seeds: { from: summary.seeds.from, to: summary.seeds.to, done: summary.seeds.done },
    verdict: campaignResult(summary, requiresComplete),
    outcome: campaignVerdict(summary).outcome,
    complete: campaignVerdict(summary).isComplete,
    ...claimFields(campaignVerdict(summary)),
    ...(summary.end === 'ended' ? {} : { end: summary.end }),
    hash: summary.hash,
    eventsPerSecond: Math.round(summary.eventsPerSecond),
    virtualPerReal: Math.round(summary.virtualPerReal * 10) / 10,
    checklist: summary.checklist.rows,
    properties: summary.properties.map(
      ({ id, requirements, kind, status, exercised, runs, undecidedRuns, firstUndecided, excused }) => ({
        id,
        requirements,
        kind,
        status,
        exercised,
        runs,
        ...(undecidedRuns !== undefined && { undecidedRuns }),
        ...(firstUndecided && { firstUndecided }),
        ...(excused && { excused }),
      }),
    ),
    failures: summary.failures.map(({ seed, violation, events, faults, skipped, shrunk, files }) => ({
      seed,
      violation: violationDocument(violation),
      events,
      plan: planDocument(faults, skipped, shrunk),
      ...(shrunk === undefined ? {} : { shrunk: shrunkDocument(shrunk) }),
      files,
    })),
    ...(summary.failed === summary.failures.length
      ? {}
      : { moreFailures: summary.failed - summary.failures.length }),
    ...(summary.kinds.length === 0
      ? {}
      : { distinct: summary.kinds.map((kind) => distinctDocument(kind, summary.seeds.done)) }),
    ...acceptedField(summary.accepted),
    measures: summary.measures,
    ...(Object.keys(summary.seedsOfMax).length > 0 && { seedsOfMax: summary.seedsOfMax }),
    ...(summary.page === undefined ? {} : { page: summary.page }),
    ...(summary.skipped.items === 0 ? {} : { skipped: summary.skipped }),
    ...totalsFields(summary.totals),
    ...attentionFields(summary),
    ...(summary.vacuous.length === 0 ? {} : { vacuous: summary.vacuous }),
    ...evidenceFields(summary.evidence),
  };
}

/** The fields with the warnings of a campaign's runs. */
export type AttentionFields = Pick<
  CampaignDocument,
  'refusedRequests' | 'nonMembers' | 'unservedOperations' | 'outages' | 'recovery' | 'remarks'
>;

/** Converts the warnings of a campaign's runs to fields of a JSON document. */
export function attentionFields({
  attention: { refused, nonMembers, unserved, outages, recovery, remarks },
}: Pick<CampaignSummary, 'attention'>): AttentionFields {
  return {
    ...(refused.length === 0 ? {} : { refusedRequests: refused.map(refusalDocument) }),
    ...(nonMembers.length === 0 ? {} : { nonMembers }),
    ...(unserved === undefined ? {} : { unservedOperations: unserved }),
    ...(outages === undefined ? {} : { outages: outagesDocument(outages) }),
    ...(recovery === undefined ? {} : { recovery: { ...recoveryDocument(recovery), seed: recovery.seed } }),
    ...(remarks === undefined ? {} : { remarks }),
  };
}

function outagesDocument({ runs, longest, seed }: OutageRuns): OutagesDocument {
  return { runs, longest: { ...outageDocument(longest), seed } };
}

function refusalDocument({ verb, code, times, runs, firstSeed }: RefusalKind): RefusalKindDocument {
  return { request: verb, reason: code, times, runs, firstSeed };
}

function distinctDocument(
  { signature, property, failures, first }: FailureKind,
  runs: number,
): DistinctDocument {
  const confirming = seedsToConfirm(failures, runs);
  return { signature, property, failures, firstSeed: first.seed, seedsToConfirm: confirming };
}
