import type { AttemptKind, Attempts, Finding } from '../../sim/index.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Evidence, ProgramEvidence } from './evidence.ts';

/** Fewer attempts than these can fail by bad luck, as in a partition. */
const FEW = 20;

/** Most reasons that are named. */
const REASONS = 3;

/** The kind of the remark on single runs that have tested nothing, while others have. */
export const NOTHING_TESTED = 'nothing-tested';

const NONE: Readonly<Record<AttemptKind, (tried: number) => string>> = {
  requests: (tried) => `none of ${formatCount(tried, 'request')} succeeded`,
  operations: (tried) => `none of ${formatCount(tried, 'client operation')} was served`,
  connections: (tried) => `no program reached another in ${formatCount(tried, 'attempt')}`,
};

/**
 * Why runs that violate nothing have tested nothing, in sentences; empty: they have tested something. A property that holds shows
 * nothing where all fails that clients, the plan or the programs try. Where there is nothing to try, programs at least have to run.
 */
export function nothingTested({ attempts, programs }: Evidence): readonly string[] {
  const ended = programs.filter(neverRuns).flatMap(formatEnd);
  const hasNeverStarted = programs.some(
    (program) => neverRuns(program) && program.neverStarted !== undefined,
  );
  const inVain = attempts.filter(({ succeeded }) => succeeded === 0);
  // That a program fails matters alone where nothing else was tried.
  if (inVain.length === 0) return attempts.length === 0 || hasNeverStarted ? ended : unauthorized(attempts);
  const [first] = inVain;
  if (first === undefined) return [];
  const luck = canBeBadLuck({ attempts, programs })
    ? ['few attempts, so this may be chance: try more seeds']
    : [];
  return [inWords(first), ...ended, ...remedies(inVain), ...luck];
}

/** Whether more runs can show something where these have tested nothing: too little was tried in them. */
export function canBeBadLuck({ attempts, programs }: Evidence): boolean {
  if (programs.some(({ neverStarted }) => neverStarted !== undefined)) return false;
  const [first] = attempts.filter(({ succeeded }) => succeeded === 0);
  return first !== undefined && first.tried < FEW;
}

/** The remarks of runs without those that say what `nothingTested` says of them already; first, that some have tested nothing, then exits. */
export function notToldBefore<R extends Pick<Finding, 'kind' | 'text'>>(
  remarks: readonly R[],
  evidence: Evidence,
): readonly R[] {
  const rank = ({ kind }: R): number => (kind === NOTHING_TESTED ? 0 : kind === 'program-ended' ? 1 : 2);
  if (nothingTested(evidence).length === 0) return remarks.toSorted((a, b) => rank(a) - rank(b));
  const told = evidence.programs.filter(neverRuns).map(({ node }) => `${node} `);
  return remarks.filter(
    ({ kind, text }) =>
      kind !== NOTHING_TESTED &&
      kind !== 'unanswered' &&
      (kind !== 'program-ended' || !told.some((name) => text.startsWith(name))),
  );
}

/** Whether a program has ended at each start in all runs. */
export function neverRuns({ runs, endedRuns }: ProgramEvidence): boolean {
  return endedRuns === runs;
}

function inWords({ kind, tried, failures }: Attempts): string {
  const reasons = failures
    .slice(0, REASONS)
    .map(
      ({ reason, first, times }, i) =>
        `${count(times)} × ${reason}${i > 0 || first === reason ? '' : ` (${first})`}`,
    );
  const more = failures.length - reasons.length;
  return `${NONE[kind](tried)}: ${reasons.join(', ')}${more > 0 ? ` and ${formatCount(more, 'other reason')}` : ''}`;
}

/** Requests that have got status 401 are protected. If none of them ever succeeded, what lies behind the login was not tested. */
function unauthorized(attempts: readonly Attempts[]): readonly string[] {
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

function formatEnd({ node, starts, lastError, neverStarted }: ProgramEvidence): readonly string[] {
  const { message = '', place = null } = lastError ?? {};
  const times = starts === 1 ? 'its only start' : `each of ${count(starts)} starts`;
  const log = (neverStarted?.log ?? []).filter((line) => !line.includes(message) && !message.includes(line));
  return [
    `${node} exited at ${times}, last with: ${message}${place === null ? '' : ` (${place})`}`,
    ...log.map((line) => `${node} logged: ${line}`),
  ];
}

/** A machine of its own has an address of its own: programs that shared one are apart here. */
function remedies(inVain: readonly Attempts[]): readonly string[] {
  const isOwn = inVain.some(({ failures }) =>
    failures.some(({ first }) => /ECONNREFUSED 127\.0\.0\.1/.test(first)),
  );
  return isOwn
    ? ['127.0.0.1 is the requesting node itself: reach other nodes by name, as in http://server:8080']
    : [];
}
