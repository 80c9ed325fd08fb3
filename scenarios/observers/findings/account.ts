import { count, formatCount, durationOfMicros, moment } from '../../../sim/format/text/number-format.ts';
import { outcomeOf } from '../../../sim/format/text/outcome.ts';
import type {
  Absence,
  Finding,
  FindingSection,
  RunAccount,
  RunCounts,
  RunFacts,
} from '../../../sim/index.ts';
import { formatList } from '../../../sim/format/text/enumeration.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { regionLines } from '../../input/regions/region-service.ts';
import type { ServedRegion } from '../../input/regions/region-service.ts';
import { differenceLines, isDifference } from './differences.ts';
import { formatNames } from './node-names.ts';
import type { NonMember, RefusedRequest, UnservedOperations } from './attention.ts';

/** The findings of a run that need an operator's attention, whatever its verdict is. */
export interface ClusterFindings {
  /** The operators' requests that were refused, in the order of their first refusal. */
  readonly refused: readonly RefusedRequest[];
  /** The nodes that are running at the end without being a member of any cluster. */
  readonly nonMembers: readonly NonMember[];
  /** The clients' operations that were not served, or null if there were none. */
  readonly unserved: UnservedOperations | null;
  /** How each region's clients were served. Absent without regions. */
  readonly regions?: readonly ServedRegion[];
  /** All other findings. */
  readonly findings: readonly Finding[];
}

/** The maximum numbers of nodes and of requests that one grouped finding names. */
const NODES_NAMED = 4;
const REQUESTS_NAMED = 3;

/**
 * Builds the cluster-specific part of a run's report from its findings: the summary lines, the sections, the
 * servers' absences and the JSON fields.
 */
export function accountOf(found: ClusterFindings, facts: RunFacts): RunAccount {
  const { refused, nonMembers, unserved, regions } = found;
  const { down, absences, paused, cutOff } = facts;
  return {
    summary: summaryOf(found),
    sections: sectionsOf(found),
    facts: {
      ...(regions && { regions: regionLines(regions) }),
      servers: serverLines(facts),
      OpenZiti: differenceLines(found.findings),
    },
    documents: {
      findings: {
        ...(refused.length > 0 && { refusedRequests: refused.map(refusalDocument) }),
        ...(nonMembers.length > 0 && { nonMembers }),
        ...(unserved && { unservedOperations: unserved }),
      },
      facts: {
        ...(regions && { regions }),
        ...(down && { down }),
        ...(absences && { absences: absences.map(absenceDocument) }),
        ...(paused && { paused: paused.map(absenceDocument) }),
        ...(cutOff && { cutOff: cutOff.map(absenceDocument) }),
      },
    },
  };
}

/** Returns the counts that a campaign sums over its runs. */
export function countsOf({ refused, nonMembers }: ClusterFindings): RunCounts {
  return {
    refused: groupBy(refused, refusalKey).map((group) => {
      const [{ verb, code }] = group;
      return { verb, code, times: timesOf(group) };
    }),
    nonMembers: groupBy(nonMembers, ({ status }) => status).map((group) => {
      return { status: group[0].status, nodes: group.length };
    }),
  };
}

function absenceDocument({ server, times, length }: Absence): object {
  return { server, times, ms: length / 1000 };
}

function refusalDocument({ request, code, found, remedy: hint, at, times }: RefusedRequest): object {
  return { request, reason: code, found, remedy: hint, atMs: at / 1000, times };
}

/** Returns the findings for the summary. Actionable ones come first, because a long list is truncated. */
function summaryOf({ refused, nonMembers, findings }: ClusterFindings): readonly Finding[] {
  return [
    ...findings.filter(({ remedy: hint }) => hint !== undefined),
    ...groupBy(nonMembers, ({ found, remedy: hint }) => `${found}/${hint}`).map((group) => {
      const [{ found, remedy: hint }] = group;
      const names = group.slice(0, NODES_NAMED).map(({ node }) => node);
      const nodes = andMore(names.join(', '), group.length - names.length);
      const what = group.length === 1 ? 'runs, but is not a member' : 'run, but are not members';
      return { kind: '', text: `${nodes} ${what}: ${found}`, remedy: hint };
    }),
    ...groupBy(refused, refusalKey)
      .sort((a, b) => timesOf(b) - timesOf(a))
      .map((group) => {
        const [{ verb, code, found, remedy: hint, at }] = group;
        const isSame = group.every((each) => each.found === found && each.remedy === hint);
        const text = `${count(timesOf(group))} × ${verb} ${outcomeOf(code)}: ${code}`;
        return { kind: '', text, reason: isSame ? found : `first: ${found}`, remedy: hint, atMicros: at };
      }),
    ...findings.filter((each) => each.remedy === undefined && !isDifference(each)),
  ];
}

function sectionsOf({ refused, nonMembers, findings }: ClusterFindings): readonly FindingSection[] {
  const sections: FindingSection[] = [];
  const add = (title: string, inShort: string, entries: FindingSection['entries']): void => {
    if (entries.length > 0) sections.push({ title, inShort, entries });
  };
  add(
    'Other operator-visible findings',
    formatCount(findings.length, 'remark'),
    findings.map((finding) => ['', finding]),
  );
  add(
    'Refused operator requests',
    formatCount(timesOf(refused), 'refused request'),
    groupBy(refused, ({ code, found, remedy: hint }) => `${code}/${found}/${hint}`).map((group) => {
      const [{ code, found, remedy: hint, at }] = group;
      const named = group
        .slice(0, REQUESTS_NAMED)
        .map(({ request, times }) => (times === 1 ? request : `${request} (${count(times)} ×)`));
      const text = `${andMore(named.join(', '), group.length - named.length)}: ${code}`;
      return [moment(at), { text, reason: found, remedy: hint }];
    }),
  );
  add(
    'Nodes that run, but are not members',
    formatCount(nonMembers.length, 'running non-member'),
    nonMembers.map(({ node, found, remedy: hint }: NonMember) => [node, { text: found, remedy: hint }]),
  );
  return sections;
}

function andMore(named: string, more: number): string {
  return more > 0 ? `${named} and ${count(more)} more` : named;
}

function refusalKey({ verb, code }: RefusedRequest): string {
  return `${verb}/${code}`;
}

function timesOf(refused: readonly RefusedRequest[]): number {
  return refused.reduce((sum, { times }) => sum + times, 0);
}

/**
 * The maximum number of members that the report names as down, as paused or as cut off. Those with the
 * longest absence are named.
 */
const MAX_NAMED_ABSENCES = 2;

/** Formats the servers that were down when the plan ended, and how long servers were unavailable. */
export function serverLines({ down, absences, paused, cutOff }: RunFacts): readonly (readonly string[])[] {
  const voters = down?.counts;
  const majority = voters
    ? `: no majority, ${voters.running} of ${formatCount(voters.total, 'voter')} up`
    : '';
  return [
    ...(down === undefined ? [] : [[`${formatNames(down.servers)} down at the end of the plan${majority}`]]),
    ...formatAbsences('down', absences, ({ times }) => (times === 1 ? '' : ` (${count(times)} ×)`)),
    ...formatAbsences('paused', paused),
    ...formatAbsences('cut off', cutOff),
  ];
}

function formatAbsences(
  what: string,
  absences: readonly Absence[] = [],
  formatRepeats: (absence: Absence) => string = () => '',
): string[][] {
  if (absences.length === 0) return [];
  const descriptions = absences
    .slice(0, MAX_NAMED_ABSENCES)
    .map((absence) => `${absence.server} for ${durationOfMicros(absence.length)}${formatRepeats(absence)}`);
  const more =
    absences.length > MAX_NAMED_ABSENCES ? [`${count(absences.length - MAX_NAMED_ABSENCES)} more`] : [];
  return [[`${what}: ${formatList([...descriptions, ...more])}`]];
}
