import type { Micros } from '../../primitives/clock/micros.ts';
import { normalizeMessage } from './signature.ts';

/** An observation about a run that does not affect its verdict. */
export interface Finding {
  /** Category, the same in every run, such as `slow-disk`. */
  readonly kind: string;
  /** Tells findings of one kind apart, so that a campaign lists each. Default: it lists one of each kind. */
  readonly key?: string;
  /** Names of the nodes involved. No report shows them. */
  readonly subjects?: readonly string[];
  /** The observation, in one sentence. */
  readonly text: string;
  /** The cause, shown on its own line. */
  readonly reason?: string;
  /** A hint for the fix. */
  readonly remedy?: string;
  /** Number of occurrences. If set, a campaign cites the run with the most; otherwise the first. */
  readonly times?: number;
  /** The true time of the occurrence that the text describes, or of the first one. The HTML report links to it. */
  readonly atMicros?: number;
  /** Set if it reports a failed assertion of a program. Summaries list it before other exits. */
  readonly isAssertion?: true;
}

/** What speaks against a result, or the evidence that refutes it. A verdict depends on nothing else. */
export interface Claim extends Finding {
  /** The `failure` of the entry of `accept` that sets it aside. Users store it. Absent if no entry can. */
  readonly id?: string;
  /** It makes a result `VIOLATED`, `VACUOUS` or `INCOMPLETE`. Absent for a warning, which changes no verdict. */
  readonly severity?: 'failure' | 'untested' | 'gap';
  /**
   * Absent if one run shows it. With `seeds`, other seeds may meet it, so it does not count against a shard. With
   * `campaign`, a run can miss it by chance, so it counts only against several runs without a violation.
   */
  readonly scope?: 'seeds' | 'campaign';
  /** Set if a run has refuted it. That refutes all claims of the same kind and key. */
  readonly isMet?: boolean;
  /** In a campaign: the number of runs that have it, and the seed that shows it. */
  readonly runs?: number;
  readonly firstSeed?: number | string;
  /** In a campaign: the seeds of those runs, if it is a failure or has a `property`. One run can have several of these. */
  readonly seeds?: readonly (number | string)[];
  /** The id of a property that it leaves undecided, or violates if it is a failure. */
  readonly property?: string;
  /** Set if a variant of its run has to confirm it. See {@link suspected}. */
  readonly suspicion?: Suspicion;
}

/** Something that looks like a failure, but that a correct system can do too. The `kind` names the runs that decide it. */
export type Suspicion =
  | { readonly kind: 'without-faults'; readonly series: readonly RefusalSeries[]; readonly cause?: string }
  /** It is confirmed if the run violates the claim's property with this cause when it may wait for a recovery. A suspicion of that run with this `cause` replaces it. */
  | { readonly kind: 'prolonged'; readonly cause: string };

/** Equal refusals of one group of requests, from the request at `since` to the end of a run. */
export interface RefusalSeries {
  readonly group: string;
  readonly refusal: string;
  readonly since: Micros;
  /** The number of different seconds in which they were requested. Absent if the run has waited for a recovery. */
  readonly seconds?: number;
  /** Set if they are no failure in case they end with more time. */
  readonly mayEnd?: boolean;
}

/** The kind of the claims of this file. Their key is their subject, which must be the same in every run. */
export const UNMET = 'unmet-obligation';

/** The starts of the ids of a gap, and of something that a run was seen to do wrong. */
export const UNCHECKED = 'unchecked ';
const OBSERVED = 'observed ';

/** Matches the line and column after the name of a source file, which change with each edit. */
const POSITION = /(?<=\.(?:[cm]?[jt]sx?|go)):\d+(?::\d+)?/g;

/** Returns the id of a gap. A subject that can have several causes needs its `reason`, whose numbers are masked. */
export function gapId(subject: string, reason?: string): string {
  const cause = reason === undefined ? '' : `, ${normalizeMessage(reason)}`;
  return `${UNCHECKED}${subject.replace(POSITION, '')}${cause}`;
}

/** Whether an entry of `accept` has the id of a claim, and not the signature of a violation. */
export function isClaimId(failure: string): boolean {
  return failure.startsWith(UNCHECKED) || failure.startsWith(OBSERVED);
}

/** Creates a claim. The reference lists each call of these functions, and a test requires a program for each. */
type Reason = (subject: string, reason: string, remedy?: string) => Claim;

const sentence = (key: string, text: string, remedy?: string): Claim => ({
  kind: UNMET,
  key,
  text,
  ...(remedy !== undefined && { remedy }),
});

/** Something that is probably a mistake, unless some run meets it. The reason is the predicate of its sentence. */
export const warning: Reason = (subject, reason, remedy) => sentence(subject, `${subject} ${reason}`, remedy);

/** A gap that no other run can close. */
export const gap: Reason = (subject, reason, remedy) => {
  const id = gapId(subject, reason);
  return { ...sentence(id, `${subject}, ${reason}`, remedy), id, severity: 'gap' };
};

/** A gap unless some run meets it. Its id has the reason's first clause, so examples, which vary, must come later. */
export const missed: Reason = (subject, reason, remedy) => ({
  ...sentence(subject, `${subject}, ${reason}`, remedy),
  id: gapId(subject, reason.split(/[,:;]/, 1)[0]),
  severity: 'gap',
  scope: 'seeds',
});

/** Like {@link missed}, for what a single run can miss by chance. */
export const missedByChance: Reason = (...texts) => ({ ...missed(...texts), scope: 'campaign' });

/** Something without which nothing is tested, unless some run meets it. No entry accepts it. */
export const untested: Reason = (subject, reason, remedy) => ({
  ...sentence(subject, `${subject}, ${reason}`, remedy),
  severity: 'untested',
  scope: 'seeds',
});

/** Something that a run was seen to do wrong, and that violates no property. */
export const failure: Reason = (subject, reason, remedy) => ({
  ...sentence(subject, `${subject}, ${reason}`, remedy),
  id: `${OBSERVED}${subject.replace(POSITION, '')}`,
  severity: 'failure',
});

/** Makes a failure a gap until a control run confirms it. It keeps its id. */
export function suspected(claim: Claim, property: string, suspicion: Suspicion): Claim {
  return { ...claim, severity: 'gap', scope: 'seeds', property, suspicion };
}

/** Refutes the claims about a subject. */
export function met(subject: string): Claim {
  return { ...sentence(subject, ''), isMet: true };
}

/** A run that has only a warning has come closer to meeting a claim than one with a gap. */
const PRECEDENCE = ['gap', 'untested', undefined, 'failure'];

/**
 * Combines the claims of each kind and key. Those with precedence remain, one for each id, so that an entry of `accept` for one
 * cause does not hide another. Each is the first, or the one with the most occurrences.
 */
export function mergeClaims(claims: readonly Claim[]): Claim[] {
  const merged = new Map<string, Claim[]>();
  for (const next of claims) {
    const key = `${next.kind} ${next.key ?? ''}`;
    merged.set(key, withClaim(merged.get(key) ?? [], next));
  }
  return [...merged.values()].flat();
}

function withClaim(alike: Claim[], next: Claim): Claim[] {
  const [first] = alike;
  if (first?.isMet === true) return alike;
  if (first === undefined || next.isMet === true) return [next];
  if (first.severity !== next.severity)
    return PRECEDENCE.indexOf(next.severity) > PRECEDENCE.indexOf(first.severity) ? [next] : alike;
  if (alike.every(({ id }) => id !== next.id)) return [...alike, next];
  return alike.map((each) => (each.id === next.id ? combined(each, next) : each));
}

function combined(first: Claim, next: Claim): Claim {
  const shown = (next.times ?? 0) > (first.times ?? 0) ? next : first;
  const seeds = next.seeds && { seeds: [...(first.seeds ?? []), ...next.seeds] };
  return next.runs === undefined ? shown : { ...shown, runs: (first.runs ?? 0) + next.runs, ...seeds };
}

/** Counts the runs of a campaign that have any of these claims. For claims without `seeds`, that is a lower bound. */
export function runsWith(claims: readonly Claim[]): number {
  return Math.max(
    new Set(claims.flatMap(({ seeds = [] }) => seeds)).size,
    ...claims.map(({ runs = 1 }) => runs),
  );
}
