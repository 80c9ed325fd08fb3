import { formatCount } from '../../reports/index.ts';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import type { ProcessTypes, RunSpec } from '../../sim/index.ts';
import { announceFailure, printNow } from '../announce-failure.ts';
import { Counterexample } from '../counterexample.ts';
import { thisTest, timeLeft } from '../current-test.ts';
import { drawingSeed, readOverrides } from '../environment-overrides.ts';
import type { Gate, GateSummary } from './gate-options.ts';
import { commandOf } from '../test-location.ts';
import { doubtsOf, replayByCommand, reportByCommand } from './command-report.ts';
import { reportCounterexample } from './counterexample-report.ts';
import { replayOf } from './replay-counterexample.ts';
import { RunBudget, boundsOf, shrinkMsOf } from './run-budget.ts';
import { TrialRunner } from './trial.ts';
import * as fc from 'fast-check';
import { doubt } from '../../sim/property/obligations.ts';
import { THE_GATE, optionDoubts } from '../option-doubts.ts';
import { arbitraryDoubts } from '../plan/arbitrary-doubts.ts';
import { drawnValues, smallerValues } from '../shrink/drawn-values.ts';
import { writeGeneratedShard } from './generated-shard.ts';

/** The options that only this form of gate has. */
const OWN_OPTIONS = ['of', 'spec', 'shrinkRuns', 'examples', 'vocabulary'];

/**
 * Runs the values that fast-check generates, inside a vitest test. It is synchronous, because the user's test
 * continues as soon as it returns.
 *
 * @param from the function that the user called
 * @throws {Counterexample} if a property was violated
 */
export function arbitraryGate<D, T extends ProcessTypes>(
  given: Gate<D, T>,
  from: (...values: never[]) => unknown,
): GateSummary {
  checkPeer(PEERS.arbitraries);
  const location = thisTest();
  const overrides = readOverrides(process.env, () => Math.floor(Math.random() * 2 ** 31));
  const spec = (input: D): RunSpec<T> => given.spec(input);
  const reportOptions = given.vocabulary === undefined ? {} : { vocabulary: given.vocabulary };
  if (overrides.replay !== null) {
    const outcome =
      replayByCommand(given, overrides.replay) ??
      replayOf(overrides.replay, spec, location, {
        ...reportOptions,
        requiresComplete: given.requireComplete,
      });
    if (!outcome.passes) throw new Counterexample(outcome.lines, from);
    console.log(outcome.lines.join('\n'));
    return { runs: 1, exercised: {}, hashes: [outcome.hash] };
  }
  const seed = overrides.seed ?? String(given.seed ?? 0);
  const examples = given.examples ?? [];
  const bounds = boundsOf({ ...given, runs: overrides.runs ?? given.runs }, 100);
  const numRuns = bounds.runs === null ? Infinity : bounds.runs + examples.length;
  const { shard } = overrides;
  // Shards take the values in turn, because a time budget may end each of them at any point.
  const shareOf = (total: number): number =>
    shard === null ? total : Math.ceil((total - shard.number + 1) / shard.of);
  const runBudget = new RunBudget({ ...bounds, runs: shareOf(numRuns), limitMs: timeLeft() });
  const variables = {
    ...(overrides.seed === null ? {} : { LOCKSTEP_GATE_SEED: overrides.seed }),
    ...(overrides.runs === null ? {} : { LOCKSTEP_GATE_RUNS: String(overrides.runs) }),
  };
  const rerun = commandOf(location, {
    ...variables,
    ...(shard && { LOCKSTEP_SHARD: `${shard.number}/${shard.of}` }),
  });
  const shrinkMs = shrinkMsOf(given) ?? Infinity;
  let shrinkEnd = Infinity;
  const trials = new TrialRunner(spec, {
    budget: given.shrinkRuns ?? 500,
    redraws: true,
    hasExercise: given.exercise !== undefined,
    onFailure(violation, runSeed) {
      announceFailure(location, runSeed, violation, rerun);
      shrinkEnd = performance.now() + shrinkMs;
    },
    hasTime: () => performance.now() < shrinkEnd,
  });
  const { evidence, hashes } = trials;
  const values = drawnValues(given.of, drawingSeed(location.test, seed));
  for (let index = 0; index < numRuns && trials.failing === null; index += 1) {
    const isExample = index < examples.length;
    const value = isExample ? new fc.Value(examples[index] as D, undefined) : values.next().value;
    if (shard !== null && index % shard.of !== shard.number - 1) continue;
    const progress = runBudget.progressMessage(hashes.length);
    if (progress !== null) printNow(`${location.test}: ${progress}`);
    if (!runBudget.allows(hashes.length)) break;
    if (trials.passes(value.value) || (isExample && !given.of.canShrinkWithoutContext(value.value))) continue;
    const smaller = smallerValues(given.of, value);
    for (let next = smaller.next(); next.done !== true && !trials.isSpent;)
      next = smaller.next(!trials.passes(next.value));
  }
  const runs = hashes.length;
  const wanted = bounds.runs === null ? '' : ` of ${bounds.runs}`;
  const cut = `the test's time limit left time for ${formatCount(runs, 'run')}${wanted}. Raise its timeout: test(name, { timeout: 0 }, …).`;
  evidence.tally.addDoubts([
    ...optionDoubts(given, OWN_OPTIONS),
    ...arbitraryDoubts(given.of),
    ...doubtsOf(given),
    ...(runBudget.wasCut ? [doubt(THE_GATE, cut)] : []),
  ]);
  const { exercise: required = [] } = given;
  if (shard !== null) {
    const part = { shard, evidence, hashes, required, variables, elapsedMs: runBudget.elapsedMs };
    console.log(writeGeneratedShard(part, location));
  }
  const shrinkage = trials.outcome();
  if (shrinkage !== null) {
    const found = { ...shrinkage, run: runs, runs: bounds.runs === null ? null : shareOf(bounds.runs) };
    const lines =
      reportByCommand(given, found, location, shrinkEnd - performance.now()) ??
      reportCounterexample(found, spec, location, { ...reportOptions, rerun });
    throw new Counterexample(lines, from);
  }
  const { fails, lines } = evidence.verdict({
    // Other shards may have exercised what this one has not.
    required: shard === null ? required : [],
    isPart: shard !== null,
    isSingleRun: numRuns === 1 && required.length === 0,
    requiresComplete: given.requireComplete,
  });
  if (fails) throw new Counterexample(lines, from);
  if (lines.length > 0) console.warn(`${location.test}: ${lines.join('\n')}`);
  return { runs, exercised: Object.fromEntries(trials.exercised), hashes };
}
