import { formatCount, neverRuns, resultOf } from '../../reports/index.ts';
import type { Seed } from '../../reports/index.ts';
import { differenceOf, isSameRun } from '../../runner/run/nondeterminism.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import { printNow } from '../announce-failure.ts';
import type { TestLocation } from '../test-location.ts';
import { GateEvidence } from './gate-evidence.ts';
import { THE_GATE } from './check-options.ts';
import { RunBudget } from './run-budget.ts';
import type { Bounds } from './run-budget.ts';
import type { GateSeeds } from './seeds-of-gate.ts';
import type { GateSubject } from './subject.ts';
import { awaited } from './task.ts';
import type { Task } from './task.ts';
import { withCurrentIds } from '../../sim/checks/property/property-selection.ts';
import { maskText } from '../../platform/secrets/secrets.ts';

/** Which runs a gate makes, and what it demands of them. */
export interface GateTerms extends GateSeeds {
  readonly location: TestLocation;
  /** The trace to replay instead of making runs. */
  readonly replay: string | null;
  /** The limits of the runs. Their number does not include the subject's own seeds. */
  readonly bounds: Bounds;
  /** The number of runs that are made whatever the limits. */
  readonly minRuns: number;
  readonly exercise: readonly string[] | undefined;
  readonly requireComplete: boolean | undefined;
  /** Whether the gate has one run, which may test nothing by chance. */
  readonly isSingleRun: boolean;
  /** Set if this process takes every `of`-th seed. Taking turns keeps shards even if a budget ends them early. */
  readonly shard?: { readonly number: number; readonly of: number } | undefined;
}

/** What a gate has found. */
export interface GateOutcome {
  /** The test's error message, or null if the gate passes. */
  readonly problem: string | null;
  /** False if a repeated run has differed. The evidence then proves nothing. */
  readonly isDeterministic: boolean;
  readonly hashes: readonly string[];
  readonly evidence: GateEvidence;
  /** The gate's option `exercise`, with the current id of each property. */
  readonly exercise: GateTerms['exercise'];
  readonly elapsedMs: number;
}

/** The loop of every form of gate: it runs one seed after another up to the first failure, and prints the verdict. */
export function* gateLoop(subject: GateSubject, terms: GateTerms): Task<GateOutcome> {
  const { location, own, from, bounds, minRuns, shard, requireComplete } = terms;
  const shareOf = (total: number): number => Math.ceil((total - (shard?.number ?? 1) + 1) / (shard?.of ?? 1));
  const planned = own.length + (bounds.runs ?? Infinity);
  const total = bounds.runs === null ? null : shareOf(planned);
  const budget = new RunBudget({ ...bounds, runs: total });
  const evidence = new GateEvidence(location.test);
  const hashes: string[] = [];
  let { exercise } = terms;
  const end = (problem: string | null, text?: string): GateOutcome => {
    if (problem === null && text !== undefined) console.log(maskText(text));
    return { problem, isDeterministic: true, hashes, evidence, exercise, elapsedMs: budget.elapsedMs };
  };
  if (terms.replay !== null) {
    const { verdict, hash, text } = yield* awaited(subject.replay(terms.replay));
    hashes.push(hash);
    return end(resultOf(verdict, requireComplete) === 'passed' ? null : text, text);
  }
  evidence.tally.addClaims(subject.doubts);
  for (let index = (shard?.number ?? 1) - 1; ; index += shard?.of ?? 1) {
    const isDue = index < minRuns || (index < planned && budget.allows(hashes.length));
    if (!isDue) break;
    const seed: Seed = own[index] ?? from + index - own.length;
    const observed = yield* awaited(subject.run(seed));
    const { result } = observed;
    hashes.push(result.hash);
    const checked = observed.checked ?? subject.properties;
    evidence.add(observed, observed.seed ?? seed, checked);
    exercise &&= withCurrentIds(exercise, checked);
    // One run that passes is repeated, and every run that fails.
    if (hashes.length === 1 || result.violation !== null) {
      const { result: second, causes } = yield* awaited(subject.repeat(seed, result));
      if (!isSameRun(result, second)) {
        const difference = differenceOf(`seed ${observed.seed ?? seed}`, result, second);
        return { ...end([difference, ...causes].join('\n')), isDeterministic: false };
      }
    }
    if (result.violation !== null) {
      const position = `Run ${hashes.length}${total === null ? '' : ` of ${total}`} was the first to fail`;
      return end(yield* awaited(subject.report(seed, result, position)));
    }
    const progress = budget.progressMessage(hashes.length);
    if (progress !== null) printNow(`${location.test}: ${progress}`);
  }
  const made = `${formatCount(hashes.length, 'run')}${total === null ? '' : ` of ${total.toLocaleString('en')}`}`;
  if (budget.wasCut) {
    const remedy = 'Raise its timeout: test(name, { timeout: 0 }, …).';
    evidence.tally.addClaims([gap(THE_GATE, `because the test's time limit left time for ${made}`, remedy)]);
  } else if (total !== null && hashes.length < total) {
    const remedy = 'Raise it, or leave out runs to make as many as it allows.';
    evidence.tally.addClaims([gap(THE_GATE, `because its budget left time for ${made}`, remedy)]);
  }
  const recheck = yield* awaited(subject.recheck?.());
  if (typeof recheck === 'string') return end(recheck);
  const { programs } = evidence.tally.state().evidence;
  const { fails, text } = evidence.verdict({
    // Other shards may have exercised what this one has not.
    required: shard === undefined ? (exercise ?? subject.required) : [],
    isPart: shard !== undefined,
    isSingleRun: terms.isSingleRun && (terms.exercise ?? []).length === 0 && !programs.some(neverRuns),
    requiresComplete: requireComplete,
    recheck,
  });
  return end(fails ? text : null, text);
}
