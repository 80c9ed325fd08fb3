import type { PropertyInfo, RunResult } from '../../sim/index.ts';
import { acceptedOf, onlyAccepted, withAcceptedClaims } from '../campaign/accepted-tally.ts';
import type { AcceptedSummary } from '../campaign/accepted-tally.ts';
import type { Seed } from '../seed.ts';
import { evidenceOf } from '../campaign/evidence.ts';
import type { RunEvidence } from '../campaign/evidence.ts';
import { nothingTested } from '../campaign/nothing-tested.ts';
import { PropertyTallies } from '../campaign/property-tallies.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import { campaignVerdict } from './campaign-verdict.ts';
import { withFixCheck } from './fix-doubts.ts';
import { formatPrecondition } from './precondition.ts';
import type { Outcome, Verdict } from './verdict.ts';

/** What the verdict of a single run depends on. */
export interface JudgedRun extends RunEvidence {
  readonly result: Pick<RunResult, 'properties' | 'violation' | 'neverStarted' | 'accepted'>;
  readonly properties?: readonly PropertyInfo[];
  readonly required?: readonly string[];
  readonly recheck?: RecheckReport;
}

/** The verdict of a single run or a replay, which is that of a campaign of one run. */
export function runVerdict(run: JudgedRun): Verdict {
  const { result, required = [], claims = [], findings = [], recheck } = run;
  const { properties, violation, neverStarted } = result;
  const tallies = new PropertyTallies();
  tallies.add(properties);
  const preconditionOf = (id: string): string => {
    const info = run.properties?.find((each) => each.id === id);
    return info === undefined ? '' : formatPrecondition(info);
  };
  const campaign = {
    seeds: { done: 1 },
    end: 'ended' as const,
    properties: tallies.results({ properties, required }),
    preconditions: new Map(
      properties.flatMap(({ id }) => (required.includes(id) ? [[id, preconditionOf(id)]] : [])),
    ),
    kinds: violation === null ? [] : [violation],
    vacuous: whyUntested(run),
    evidence: evidenceOf(run),
    accepted: acceptedOf(result),
    claims: [...findings, ...claims],
    // No other seed can do better for a program that never starts.
    isSingleRun: neverStarted === undefined,
  };
  return campaignVerdict(withFixCheck(campaign, recheck));
}

/** The JSON field `verdict` of a single run. Unless completeness is required, it only says whether the run has failed. */
export function runResult({ outcome }: Verdict, requiresComplete: boolean): Outcome {
  return requiresComplete || outcome === 'violated' ? outcome : 'passed';
}

/** Returns what the entries of `accept` have set aside in a single run. */
export function acceptedInRun(run: JudgedRun, seed?: Seed): AcceptedSummary | null {
  return withAcceptedClaims(acceptedOf(run.result, seed), runVerdict(run));
}

/** Returns the sentences that explain why a run has tested nothing. */
export function untestedReasons(run: JudgedRun): readonly string[] {
  return runVerdict(run).untested.length === 0 ? [] : whyUntested(run);
}

function whyUntested(run: JudgedRun): readonly string[] {
  const { neverStarted, properties } = run.result;
  const reasons = [...nothingTested(evidenceOf(run)), ...onlyAccepted(acceptedOf(run.result), properties)];
  return reasons.length > 0 || neverStarted === undefined ? reasons : [`${neverStarted} never started`];
}
