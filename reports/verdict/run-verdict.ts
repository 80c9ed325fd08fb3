import type { PropertyResult, RunResult } from '../../sim/index.ts';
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
  const others = properties.filter(({ id }) => id !== violation?.property).map(claimOf);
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
