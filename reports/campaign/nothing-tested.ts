import { PROGRAM_ENDED } from '../../sim/index.ts';
import type { AttemptKind, Attempts, Finding } from '../../sim/index.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Evidence, ProgramEvidence } from './evidence.ts';

/**
 * The number of failed attempts below which a report adds that their total failure may be chance, for example
 * because of a partition.
 */
const MIN_ATTEMPTS = 20;

/** The maximum number of failure reasons that are named. */
const MAX_REASONS = 3;

/** Response bodies that add no information to the status code. */
const EMPTY_BODIES: ReadonlySet<string> = new Set(['', '""', '{}', '[]', 'null']);

/** The kind of the finding for a single run that tested nothing, in a campaign whose other runs did. */
export const NOTHING_TESTED = 'nothing-tested';

const NONE: Readonly<Record<AttemptKind, (tried: number) => string>> = {
  requests: (tried) => `none of ${formatCount(tried, 'request')} succeeded`,
  operations: (tried) => `none of ${formatCount(tried, 'client operation')} was served`,
  connections: (tried) => `no program reached another in ${formatCount(tried, 'attempt')}`,
};

/**
 * Returns sentences that explain why passing runs tested nothing, or an empty list if they tested something.
 * A property that holds proves nothing if every attempt by clients, the plan or the programs failed. If there
 * is no workload, the programs must at least keep running.
 */
export function nothingTested({ attempts, programs }: Evidence): readonly string[] {
  const ended = programs.filter(neverRuns).flatMap(formatEnd);
  const hasNeverStarted = programs.some(
    (program) => neverRuns(program) && program.neverStarted !== undefined,
  );
  const alwaysFailed = attempts.filter(({ succeeded }) => succeeded === 0);
  const [first] = alwaysFailed;
  // A program that keeps exiting makes the runs vacuous only if nothing else was attempted, or if it never
  // started.
  if (first === undefined)
    return attempts.length === 0 || hasNeverStarted ? ended : describeUnauthorized(attempts);
  const luck = mayBeChance({ attempts, programs })
    ? ['few attempts, so this may be chance: try more seeds']
    : [];
  return [
    `${NONE[first.kind](first.tried)}: ${formatFailures(first.failures)}`,
    ...ended,
    ...loopbackHints(alwaysFailed),
    ...luck,
  ];
}

/**
 * Whether the runs made so few attempts that their total failure may be chance, so that more seeds could
 * help.
 */
export function mayBeChance({ attempts, programs }: Evidence): boolean {
  if (programs.some(({ neverStarted }) => neverStarted !== undefined)) return false;
  const [first] = attempts.filter(({ succeeded }) => succeeded === 0);
  return first !== undefined && first.tried < MIN_ATTEMPTS;
}

/**
 * Removes the findings that would repeat the explanation of why the runs tested nothing (see
 * `nothingTested`). If the runs tested something, it returns all findings, beginning with those about single
 * runs that tested nothing and about program exits.
 */
export function withoutRepeatedRemarks<R extends Pick<Finding, 'kind' | 'text' | 'isAssertion'>>(
  remarks: readonly R[],
  evidence: Evidence,
): readonly R[] {
  const rank = ({ kind, isAssertion }: R): number =>
    -[kind === PROGRAM_ENDED, isAssertion === true, kind === NOTHING_TESTED].lastIndexOf(true);
  if (nothingTested(evidence).length === 0) return remarks.toSorted((a, b) => rank(a) - rank(b));
  // The explanation quotes only the last error of a program.
  const isQuoted = (text: string): boolean =>
    evidence.programs.some(
      (each) =>
        neverRuns(each) && text.startsWith(`${each.node} `) && text.endsWith(`: ${formatError(each)}`),
    );
  return remarks.filter(
    ({ kind, text }) =>
      kind !== NOTHING_TESTED && kind !== 'unanswered' && (kind !== PROGRAM_ENDED || !isQuoted(text)),
  );
}

/** Whether a program exited after every start in every run. */
export function neverRuns({ runs, endedRuns }: ProgramEvidence): boolean {
  return endedRuns === runs;
}

/** Counts the most frequent reasons for which attempts have failed, with one example. */
export function formatFailures(failures: Attempts['failures']): string {
  const reasons = failures.slice(0, MAX_REASONS).map(({ reason, first, times }, i) => {
    const isPlain = i > 0 || first === reason || EMPTY_BODIES.has(first);
    return `${count(times)} × ${reason}${isPlain ? '' : ` (${times > 1 ? 'first: ' : ''}${first})`}`;
  });
  const more = failures.length - reasons.length;
  return `${reasons.join(', ')}${more > 0 ? ` and ${formatCount(more, 'other reason')}` : ''}`;
}

/**
 * Explains that nothing behind the login was tested, if no protected request ever succeeded. A request counts
 * as protected if it got status 401.
 */
function describeUnauthorized(attempts: readonly Attempts[]): readonly string[] {
  const { alike = [], hasAuthenticated } = attempts.find(({ kind }) => kind === 'requests') ?? {};
  const refused = alike.filter(({ failures }) => failures.some(({ reason }) => reason === '401'));
  const [first] = refused;
  const gotThrough = refused.some(
    ({ succeeded, failures }) => succeeded > 0 || failures.some(({ reason }) => /^4(?!01)\d\d$/.test(reason)),
  );
  if (first === undefined || gotThrough || hasAuthenticated === true) return [];
  return [
    `every protected request got 401, such as ${first.what}`,
    'log in first with httpClient({ login }), or send a header with httpClient({ headers })',
  ];
}

function formatError({ lastError }: ProgramEvidence): string {
  const { message = '', place = null } = lastError ?? {};
  return place === null ? message : `${message} (${place})`;
}

function formatEnd(program: ProgramEvidence): readonly string[] {
  const { node, starts, ends, lastError, neverStarted } = program;
  const { message = '' } = lastError ?? {};
  const times =
    starts === 1 ? 'its only start' : `${ends < starts ? count(ends) : 'each'} of ${count(starts)} starts`;
  const log = (neverStarted?.log ?? []).filter((line) => !line.includes(message) && !message.includes(line));
  return [
    `${node} exited at ${times}, last with: ${formatError(program)}`,
    ...log.map((line) => `${node} logged: ${line}`),
  ];
}

/**
 * Returns a hint if connections to 127.0.0.1 were refused: programs that usually share a host each have their
 * own address in a simulation.
 */
function loopbackHints(alwaysFailed: readonly Attempts[]): readonly string[] {
  const isOwn = alwaysFailed.some(({ failures }) =>
    failures.some(({ first }) => /ECONNREFUSED 127\.0\.0\.1/.test(first)),
  );
  return isOwn
    ? ['127.0.0.1 is the requesting node itself: reach other nodes by name, as in http://server:8080']
    : [];
}
