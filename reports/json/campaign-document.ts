import type { Attempts, Measure, PropertyKind, PropertyResult } from '../../sim/index.ts';
import type {
  NonMemberKind,
  OutageRuns,
  RefusalKind,
  RemarkKind,
  UnservedRuns,
} from '../campaign/attention-tally.ts';
import { evidenceFields } from '../campaign/evidence.ts';
import type { ProgramEvidence } from '../campaign/evidence.ts';
import { seedsToConfirm } from '../campaign/confirming-seeds.ts';
import type { FailureKind } from '../campaign/failure-list.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import type { ChecklistRow } from '../checklist/checklist.ts';
import type { RunFiles } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { outageDocument } from './service-document.ts';
import type { OutageDocument } from './service-document.ts';
import type { PlanDocument, ShrunkDocument, ViolationDocument } from './run-document.ts';
import { planDocument, shrunkDocument, violationDocument } from './run-document.ts';

/** `--json` of a campaign. */
export interface CampaignDocument {
  readonly schema: 1;
  readonly scenario: string;
  /** Both ends included; `done` of them have been run, from the first on. */
  readonly seeds: { readonly from: number; readonly to: number; readonly done: number };
  /** Of the seeds that have been run; `interrupted` if there are none. */
  readonly verdict: 'passed' | 'violated' | 'vacuous' | 'interrupted';
  /** Why not all seeds have been run that were asked for; absent: all have. */
  readonly end?: Exclude<CampaignSummary['end'], 'ended'>;
  /** Over the hashes of the runs, in order of seed: 16 hexadecimal digits. */
  readonly hash: string;
  readonly eventsPerSecond: number;
  readonly virtualPerReal: number;
  /** The rows that the summary leads with. */
  readonly checklist: readonly ChecklistRow[];
  readonly properties: readonly CampaignPropertyDocument[];
  readonly failures: readonly FailureDocument[];
  /** Failures beyond the first ten thousand, which `failures` has; absent: none. */
  readonly moreFailures?: number;
  /** The failures by kind: of the same property, at the same kind of place, in the same words; absent: none. */
  readonly distinct?: readonly DistinctDocument[];
  readonly measures: Readonly<Record<string, Measure>>;
  /** Path of its page; absent: none was asked for. */
  readonly page?: string;
  /** Faults and requests of the scenario that could not happen, and runs that had such; absent: none. */
  readonly skipped?: { readonly items: number; readonly runs: number };
  /** Operators' requests that were refused, by request and reason, the most frequent first; absent: none. */
  readonly refusedRequests?: readonly RefusalKindDocument[];
  /** Nodes that ran at the end without being members; absent: none. */
  readonly nonMembers?: readonly NonMemberKind[];
  /** Clients' operations in the runs that did not serve all; absent: there were no such runs. */
  readonly unservedOperations?: UnservedRuns;
  /** Runs in which clients asked and none was served for a second or more, and the longest such time; absent: none. */
  readonly outages?: OutagesDocument;
  /** What else operators would notice, by kind, with the sentence of the first run, or of that with most `times`; absent: nothing. */
  readonly remarks?: readonly RemarkKind[];
  /** Why nothing was tested, in sentences; absent: something was. */
  readonly vacuous?: readonly string[];
  /** What was tried, by kind, and why it failed; absent: nothing, as for the next. */
  readonly attempts?: readonly Attempts[];
  /** How often the program of each node has started and ended, and its last error. */
  readonly programs?: readonly ProgramEvidence[];
}

/** Runs in which no client was served for long. */
interface OutagesDocument {
  readonly runs: number;
  readonly longest: OutageDocument & { readonly seed: Seed };
}

/** How one property fared in all runs. */
export interface CampaignPropertyDocument {
  readonly id: string;
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly status: PropertyResult['status'];
  /** Sum over the runs. */
  readonly exercised: number;
  /** Runs that exercised it. */
  readonly runs: number;
}

/** One run that violated a property. */
export interface FailureDocument {
  readonly seed: Seed;
  readonly violation: ViolationDocument;
  /** Events up to the violation. */
  readonly events: number;
  readonly plan: PlanDocument;
  /** What shrinking has made of it: the first of each kind of failure alone. */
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

/** Failures that are alike. */
interface DistinctDocument {
  /** What they have in common, in words. */
  readonly signature: string;
  readonly property: string;
  readonly failures: number;
  readonly firstSeed: Seed;
  /** How many other seeds must pass until a fix is 95 % certain. */
  readonly seedsToConfirm: number;
}

/** The document of a campaign. */
export function campaignDocument(summary: CampaignSummary): CampaignDocument {
  return {
    schema: 1,
    scenario: summary.scenario,
    seeds: { from: summary.seeds.from, to: summary.seeds.to, done: summary.seeds.done },
    verdict: summary.verdict,
    ...(summary.end === 'ended' ? {} : { end: summary.end }),
    hash: summary.hash,
    eventsPerSecond: Math.round(summary.eventsPerSecond),
    virtualPerReal: Math.round(summary.virtualPerReal * 10) / 10,
    checklist: summary.checklist.rows,
    properties: summary.properties.map(({ id, requirements, kind, status, exercised, runs }) => {
      return { id, requirements, kind, status, exercised, runs };
    }),
    failures: summary.failures.map(({ seed, violation, events, faults, skipped, shrunk, files }) => {
      return {
        seed,
        violation: violationDocument(violation),
        events,
        plan: planDocument(faults, skipped, shrunk),
        ...(shrunk === undefined ? {} : { shrunk: shrunkDocument(shrunk) }),
        files,
      };
    }),
    ...(summary.failed === summary.failures.length
      ? {}
      : { moreFailures: summary.failed - summary.failures.length }),
    ...(summary.kinds.length === 0
      ? {}
      : { distinct: summary.kinds.map((kind) => distinctDocument(kind, summary.seeds.done)) }),
    measures: summary.measures,
    ...(summary.page === undefined ? {} : { page: summary.page }),
    ...(summary.skipped.items === 0 ? {} : { skipped: summary.skipped }),
    ...attentionFields(summary),
    ...(summary.vacuous.length === 0 ? {} : { vacuous: summary.vacuous }),
    ...evidenceFields(summary.evidence),
  };
}

function attentionFields({
  attention: { refused, nonMembers, unserved, outages, remarks },
}: CampaignSummary): Pick<
  CampaignDocument,
  'refusedRequests' | 'nonMembers' | 'unservedOperations' | 'outages' | 'remarks'
> {
  return {
    ...(refused.length === 0 ? {} : { refusedRequests: refused.map(refusalDocument) }),
    ...(nonMembers.length === 0 ? {} : { nonMembers }),
    ...(unserved === undefined ? {} : { unservedOperations: unserved }),
    ...(outages === undefined ? {} : { outages: outagesDocument(outages) }),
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
