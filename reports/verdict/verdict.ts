import { UNMET } from '../../sim/checks/property/claim.ts';
import type { Claim } from '../../sim/index.ts';

/** What a verdict depends on besides the claims. */
interface Circumstances {
  /** The `failure` of each entry of `accept`. Default: none. */
  readonly accept?: readonly string[];
  /** Whether Ctrl-C or an error ended the work early. Default: false. */
  readonly isCutShort?: boolean;
  /** Whether this is one run or one shard, which may test nothing by chance. Default: false. */
  readonly isSample?: boolean;
}

/** The word at the head of a report. */
export type Outcome = 'violated' | 'interrupted' | 'vacuous' | 'incomplete' | 'passed';

/** The verdict that all formats show. */
export interface Verdict {
  readonly outcome: Outcome;
  /** Whether something was tested, all work was done, and every check was decided. */
  readonly isComplete: boolean;
  /** The failures that have no report of their own. */
  readonly observed: readonly Claim[];
  /** Why nothing was tested, or something required was not. That makes a sample incomplete, and anything else vacuous. */
  readonly untested: readonly Claim[];
  /** The gaps. */
  readonly undecided: readonly Claim[];
  /** The claims that would count against the result without their entry of `accept`. */
  readonly accepted: readonly Claim[];
}

/** Returns a claim for each text about a whole result. A failure among them needs a report of its own. */
export function claimsOf(severity: NonNullable<Claim['severity']>, texts: readonly string[]): Claim[] {
  return texts.map((text) => ({ kind: severity, severity, text }));
}

/** Decides the verdict of every command from the claims that count against it. Missing evidence is never a pass. */
export function verdictOf(
  claims: readonly Claim[],
  { accept = [], isCutShort = false, isSample = false }: Circumstances = {},
): Verdict {
  const accepted = claims.filter(({ id }) => id !== undefined && accept.includes(id));
  const open = claims.filter((claim) => !accepted.includes(claim));
  const { failure = [], gap = [], ...others } = Object.groupBy(open, ({ severity }) => severity ?? 'warning');
  // A violation or an interruption ends the work before much else is exercised.
  const untested = failure.length > 0 || isCutShort ? [] : (others.untested ?? []);
  const outcomes: readonly (readonly [Outcome, boolean])[] = [
    ['violated', failure.length > 0],
    ['interrupted', isCutShort],
    ['vacuous', untested.length > 0 && !isSample],
    ['incomplete', untested.length + gap.length > 0],
  ];
  const [outcome = 'passed'] = outcomes.find(([, applies]) => applies) ?? [];
  const isComplete = !isCutShort && untested.length + gap.length === 0;
  const observed = failure.filter(({ kind }) => kind === UNMET);
  return { outcome, isComplete, observed, untested, undecided: gap, accepted };
}

/**
 * The outcome that scripts get, as the JSON field `verdict` and as the exit code. Unless completeness is required, an
 * incomplete result counts as passed there.
 */
export function resultOf({ outcome }: Pick<Verdict, 'outcome'>, requiresComplete = false): Outcome {
  return outcome === 'incomplete' && !requiresComplete ? 'passed' : outcome;
}
