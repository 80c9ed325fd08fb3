import type { Finding, PropertyResult, RunResult } from '../../sim/index.ts';
import { UNUSED_CONFIGURATION } from '../../sim/results/finding.ts';
import { evidenceOf } from '../campaign/evidence.ts';
import type { RunEvidence } from '../campaign/evidence.ts';
import { nothingTested } from '../campaign/nothing-tested.ts';
import { verdictOf } from './verdict.ts';
import type { Claim, Verdict } from './verdict.ts';

/** What the verdict of a single run depends on. */
export interface JudgedRun extends RunEvidence {
  readonly result: Pick<RunResult, 'properties' | 'violation' | 'neverStarted'>;
}

/** The verdict of a single run or a replay. */
export function runVerdict(run: JudgedRun): Verdict {
  const { properties, violation, neverStarted } = run.result;
  const others = [
    ...configurationClaims(run.findings ?? []),
    ...properties.filter(({ id }) => id !== violation?.property).map(claimOf),
  ];
  return verdictOf({
    claims: violation === null ? others : [violatedClaim(violation.property, 1), ...others],
    untested: [
      ...nothingTested(evidenceOf(run)),
      ...(neverStarted === undefined ? [] : [`${neverStarted} never started`]),
    ],
    isCutShort: false,
    // No other seed can do better for a program that never starts.
    isSample: neverStarted === undefined,
  });
}

/** The claim of a property that some runs have violated. */
export function violatedClaim(id: string, runs: number): Claim {
  return { id, held: 0, violated: runs, undecided: 0, isRequired: false };
}

/** Returns the undecided claim of a configuration file that some runs have not used, if their findings say so. */
export function configurationClaims(
  findings: readonly (Pick<Finding, 'kind' | 'text'> & { readonly runs?: number })[],
): readonly Claim[] {
  return findings
    .filter(({ kind }) => kind === UNUSED_CONFIGURATION)
    .map(({ text, runs = 1 }) => ({
      id: 'your configuration',
      held: 0,
      violated: 0,
      undecided: runs,
      isRequired: false,
      example: { reason: `because ${text}` },
    }));
}

function claimOf({ id, status, undecided, remedy }: PropertyResult): Claim {
  return {
    id,
    held: Number(status === 'held'),
    violated: 0,
    undecided: Number(undecided !== undefined),
    isRequired: false,
    ...(undecided !== undefined && {
      example: { reason: undecided, ...(remedy !== undefined && { remedy }) },
    }),
  };
}
