import { formatCount } from '../../reports/index.ts';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import type { ProcessTypes, RunSpec } from '../../sim/index.ts';
import { announceFailure, printNow } from '../announce-failure.ts';
import { Counterexample } from '../counterexample.ts';
import { thisTest, timeLeft } from '../current-test.ts';
import { drawingSeed, readOverrides } from '../environment-overrides.ts';
import type { Gate, GateSummary } from '../gate.ts';
import { commandOf } from '../test-location.ts';
import { replayByCommand, reportByCommand } from './command-report.ts';
import { reportCounterexample } from './counterexample-report.ts';
import { replayOf } from './replay-counterexample.ts';
import { RunBudget, boundsOf, shrinkMsOf } from './run-budget.ts';
import { TrialRunner } from './trial.ts';
import * as fc from 'fast-check';

/** The maximum number of runs that fast-check accepts. */
const MAX_RUNS = 2 ** 31 - 1;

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
  const examples = (given.examples ?? []).map((input): [D] => [input]);
  const bounds = boundsOf({ ...given, runs: overrides.runs ?? given.runs }, 100);
  const numRuns = bounds.runs === null ? MAX_RUNS : bounds.runs + examples.length;
  const { shard } = overrides;
  // Shards take the values in turn, because a time budget may end each of them at any point.
  const shareOf = (total: number): number =>
    shard === null ? total : Math.ceil((total - shard.number + 1) / shard.of);
  const runBudget = new RunBudget({ ...bounds, runs: shareOf(numRuns), limitMs: timeLeft() });
  const variables = {
    ...(overrides.seed === null ? {} : { LOCKSTEP_GATE_SEED: overrides.seed }),
    ...(overrides.runs === null ? {} : { LOCKSTEP_GATE_RUNS: String(overrides.runs) }),
    ...(shard === null ? {} : { LOCKSTEP_SHARD: `${shard.number}/${shard.of}` }),
  };
  const rerun = commandOf(location, variables);
  const shrinkMs = shrinkMsOf(given) ?? Infinity;
  let shrinkEnd = Infinity;
  const trials = new TrialRunner(spec, {
    budget: given.shrinkRuns ?? 500,
    redraws: true,
    isOurs: (number) => shard === null || number % shard.of === shard.number % shard.of,
    allows(runs) {
      const progress = runBudget.progressMessage(runs);
      if (progress !== null) printNow(`${location.test}: ${progress}`);
      return runBudget.allows(runs);
    },
    onFailure(violation, runSeed) {
      announceFailure(location, runSeed, violation, rerun);
      shrinkEnd = performance.now() + shrinkMs;
    },
    hasTime: () => performance.now() < shrinkEnd,
  });
  fc.check(fc.property(given.of, trials.passes), {
    seed: drawingSeed(location.test, seed),
    numRuns,
    examples,
    // `trials` bounds the shrinking.
    endOnFailure: false,
  });
  const shrinkage = trials.outcome();
  const runs = trials.hashes.length;
  if (shrinkage !== null) {
    const found = { ...shrinkage, run: runs, runs: bounds.runs === null ? null : shareOf(bounds.runs) };
    const lines =
      reportByCommand(given, found, location, shrinkEnd - performance.now()) ??
      reportCounterexample(found, spec, location, { ...reportOptions, rerun });
    throw new Counterexample(lines, from);
  }
  const wanted = bounds.runs === null ? '' : ` of ${bounds.runs}`;
  const cut = `the test's time limit left time for ${formatCount(runs, 'run')}${wanted}. Raise its timeout: test(name, { timeout: 0 }, …).`;
  const { fails, lines } = trials.evidence.verdict({
    // Other shards may have exercised what this one has not.
    required: shard === null ? (given.exercise ?? []) : [],
    isSample: shard !== null,
    requiresComplete: given.requireComplete,
    gaps: [
      ...(trials.deliveredNoRequest ? ['no request of any plan reached a node, so nothing was tested.'] : []),
      ...(runBudget.wasCut ? [cut] : []),
    ],
  });
  if (fails) throw new Counterexample(lines, from);
  if (lines.length > 0) console.warn(`${location.test}: ${lines.join('\n')}`);
  return { runs, exercised: Object.fromEntries(trials.exercised), hashes: trials.hashes };
}
