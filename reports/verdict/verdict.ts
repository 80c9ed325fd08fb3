import type { Seed } from '../seed.ts';

/** An example of a check that could not be decided, or that has failed without a report of its own. */
export interface UndecidedCheck {
  readonly seed?: Seed;
  readonly reason: string;
  /** A sentence that names the option that would decide it. */
  readonly remedy?: string;
}

/**
 * What is known of one promise, such as a property, a Go test or a route. Each count is a number of runs. Exempt checks
 * are no evidence, so they count as neither.
 */
export interface Claim {
  readonly id: string;
  readonly held: number;
  readonly violated: number;
  readonly undecided: number;
  /** Whether the result is vacuous unless it has held at least once. */
  readonly isRequired: boolean;
  /** The first such check, if it is known. */
  readonly example?: UndecidedCheck;
  /** The `failure` of the entry of `accept` that sets it aside. Absent if no entry can. */
  readonly entry?: string;
}

/** All that a verdict depends on. Each command converts its results to this record. */
export interface VerdictEvidence {
  readonly claims: readonly Claim[];
  /** The `failure` of each entry of `accept`. Default: none. */
  readonly accept?: readonly string[];
  /** Sentences that explain why nothing was tested; empty if something was. */
  readonly untested: readonly string[];
  /** Whether Ctrl-C or an error ended the work early. */
  readonly isCutShort: boolean;
  /** Whether this is one run or one shard, which may test nothing by chance. */
  readonly isSample: boolean;
}

/** The word at the head of a report. */
export type Outcome = 'violated' | 'interrupted' | 'vacuous' | 'incomplete' | 'passed';

/** The verdict that all formats show. */
export interface Verdict {
  readonly outcome: Outcome;
  /** Whether something was tested, all work was done, and every check was decided. */
  readonly isComplete: boolean;
  /** Whether nothing was tested, or a required claim was not. That makes a sample incomplete, and anything else vacuous. */
  readonly lacksEvidence: boolean;
  /** The violated claims with an example, which is all that reports have about them. */
  readonly observed: readonly Claim[];
  /** The claims that would count against the result without their entry of `accept`. */
  readonly accepted: readonly Claim[];
  /** The claims with an undecided check. */
  readonly undecided: readonly Claim[];
  /** The required claims that have never held or failed. */
  readonly unproven: readonly Claim[];
}

/** Decides the verdict of every command. Missing evidence is never a pass. */
export function verdictOf(evidence: VerdictEvidence): Verdict {
  const { accept = [], untested, isCutShort, isSample } = evidence;
  const accepted = evidence.claims.filter(({ entry }) => entry !== undefined && accept.includes(entry));
  const claims = evidence.claims.filter((claim) => !accepted.includes(claim));
  const observed = claims.filter(({ violated, example }) => violated > 0 && example !== undefined);
  const undecided = claims.filter((claim) => claim.undecided > 0);
  const unproven = claims.filter(({ isRequired, held, violated }) => isRequired && held + violated === 0);
  const isViolated = claims.some(({ violated }) => violated > 0);
  // A violation or an interruption ends the work before much else is exercised.
  const lacksEvidence = !isViolated && !isCutShort && untested.length + unproven.length > 0;
  const outcomes: readonly (readonly [Outcome, boolean])[] = [
    ['violated', isViolated],
    ['interrupted', isCutShort],
    ['vacuous', lacksEvidence && !isSample],
    ['incomplete', lacksEvidence || undecided.length > 0],
  ];
  const [outcome = 'passed'] = outcomes.find(([, applies]) => applies) ?? [];
  const isComplete = !isCutShort && !lacksEvidence && undecided.length === 0;
  return { outcome, isComplete, lacksEvidence, observed, accepted, undecided, unproven };
}

/**
 * The outcome that scripts get, as the JSON field `verdict` and as the exit code. Unless completeness is required, an
 * incomplete result counts as passed there.
 */
export function resultOf({ outcome }: Pick<Verdict, 'outcome'>, requiresComplete = false): Outcome {
  return outcome === 'incomplete' && !requiresComplete ? 'passed' : outcome;
}
