import { count, formatCount, durationOfMicros, moment } from '../../sim/format/text/number-format.ts';
import { outcomeOf } from '../../sim/format/text/outcome.ts';
import type { Absence, Finding, FindingSection, RunAccount, RunCounts, RunFacts } from '../../sim/index.ts';
import { formatList } from '../../sim/format/text/enumeration.ts';
import { formatNames } from './names-in-words.ts';
import type { NonMember, RefusedRequest, UnservedOperations } from './attention.ts';

/** What an operator has to look at after a run, whatever its verdict is. */
export interface Found {
  /** Operators' requests that were refused, in the order in which they first were. */
  readonly refused: readonly RefusedRequest[];
  /** Nodes that run at the end and are members of no cluster. */
  readonly nonMembers: readonly NonMember[];
  /** What clients asked for in vain; null: nothing. */
  readonly unserved: UnservedOperations | null;
  /** What else there is. */
  readonly findings: readonly Finding[];
}

/** Most nodes, and most requests, that are named where the same is true of several. */
const NODES_NAMED = 4;
const REQUESTS_NAMED = 3;

/** What the report of a run says of the cluster. */
export function accountOf(found: Found, facts: RunFacts): RunAccount {
  const { refused, nonMembers, unserved } = found;
  const { down, absences, paused, cutOff } = facts;
  return {
    summary: summaryOf(found),
    sections: sectionsOf(found),
    facts: { servers: serverLines(facts) },
    documents: {
      findings: {
        ...(refused.length > 0 && { refusedRequests: refused.map(refusalDocument) }),
        ...(nonMembers.length > 0 && { nonMembers }),
        ...(unserved && { unservedOperations: unserved }),
      },
      facts: {
        ...(down && { down }),
        ...(absences && { absences: absences.map(absenceDocument) }),
        ...(paused && { paused: paused.map(absenceDocument) }),
        ...(cutOff && { cutOff: cutOff.map(absenceDocument) }),
      },
    },
  };
}

/** What campaigns add up of it. */
export function countsOf({ refused, nonMembers }: Found): RunCounts {
  return {
    refused: grouped(refused, refusalKey).map((group) => {
      const [{ verb, code }] = group;
      return { verb, code, times: timesOf(group) };
    }),
    nonMembers: grouped(nonMembers, ({ status }) => status).map((group) => {
      return { status: group[0].status, nodes: group.length };
    }),
  };
}

function absenceDocument({ server, times, length }: Absence): object {
  return { server, times, ms: length / 1000 };
}

function refusalDocument({ request, code, found, remedy, at, times }: RefusedRequest): object {
  return { request, reason: code, found, remedy, atMs: at / 1000, times };
}

/** What can be repaired comes before what was only observed: the last ones are left out where there are many. */
function summaryOf({ refused, nonMembers, findings }: Found): readonly Finding[] {
  const finding = { kind: '', subjects: [] };
  return [
    ...findings.filter(({ remedy }) => remedy !== undefined),
    ...grouped(nonMembers, ({ found, remedy }) => `${found}/${remedy}`).map((group) => {
      const [{ found, remedy }] = group;
      const names = group.slice(0, NODES_NAMED).map(({ node }) => node);
      const nodes = andMore(names.join(', '), group.length - names.length);
      const what = group.length === 1 ? 'runs, but is not a member' : 'run, but are not members';
      return { ...finding, text: `${nodes} ${what}: ${found}`, remedy };
    }),
    ...grouped(refused, refusalKey)
      .sort((a, b) => timesOf(b) - timesOf(a))
      .map((group) => {
        const [{ verb, code, found, remedy }] = group;
        const isSame = group.every((each) => each.found === found && each.remedy === remedy);
        const text = `${count(timesOf(group))} × ${verb} ${outcomeOf(code)}: ${code}`;
        return { ...finding, text, reason: isSame ? found : `first: ${found}`, remedy };
      }),
    ...findings.filter(({ remedy }) => remedy === undefined),
  ];
}

function sectionsOf({ refused, nonMembers, findings }: Found): readonly FindingSection[] {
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
    grouped(refused, ({ code, found, remedy }) => `${code}/${found}/${remedy}`).map((group) => {
      const [{ code, found, remedy, at }] = group;
      const named = group
        .slice(0, REQUESTS_NAMED)
        .map(({ request, times }) => (times === 1 ? request : `${request} (${count(times)} ×)`));
      const text = `${andMore(named.join(', '), group.length - named.length)}: ${code}`;
      return [moment(at), { text, reason: found, remedy }];
    }),
  );
  add(
    'Nodes that run, but are not members',
    formatCount(nonMembers.length, 'running non-member'),
    nonMembers.map(({ node, found, remedy }: NonMember) => [node, { text: found, remedy }]),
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

/** What has the same key, in the order of the first of each group. */
function grouped<T>(all: readonly T[], keyOf: (each: T) => string): (readonly [T, ...T[]])[] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const each of all) {
    const group = groups.get(keyOf(each));
    if (group === undefined) groups.set(keyOf(each), [each]);
    else group.push(each);
  }
  return [...groups.values()];
}

/** So many absences are named one by one: the longest. */
const NAMED = 2;

/** The servers that were down when the plan ended, and how long all were away. */
export function serverLines({ down, absences, paused, cutOff }: RunFacts): readonly (readonly string[])[] {
  const majority = down?.hasMajority === false ? ': no majority' : '';
  return [
    ...(down === undefined ? [] : [[`${formatNames(down.servers)} down at the end of the plan${majority}`]]),
    ...listed('down', absences, ({ times }) => (times === 1 ? '' : ` (${count(times)} ×)`)),
    ...listed('paused', paused),
    ...listed('cut off', cutOff),
  ];
}

function listed(
  what: string,
  absences: readonly Absence[] = [],
  often: (absence: Absence) => string = () => '',
): string[][] {
  if (absences.length === 0) return [];
  const inWords = absences
    .slice(0, NAMED)
    .map((absence) => `${absence.server} for ${durationOfMicros(absence.length)}${often(absence)}`);
  const more = absences.length > NAMED ? [`${count(absences.length - NAMED)} more`] : [];
  return [[`${what}: ${formatList([...inWords, ...more])}`]];
}
