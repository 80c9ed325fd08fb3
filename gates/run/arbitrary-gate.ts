import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import type { ProcessTypes } from '../../sim/index.ts';
import { Counterexample } from '../counterexample.ts';
import { thisTest, timeLeft } from '../current-test.ts';
import { readOverrides } from '../environment-overrides.ts';
import { gateLoop } from '../loop/gate-loop.ts';
import { boundsOf } from '../loop/run-budget.ts';
import { runNow } from '../loop/task.ts';
import { isArbitrary } from '../shrink/drawn-values.ts';
import { commandOf } from '../test-location.ts';
import type { Gate, GateSummary } from './gate-options.ts';
import { writeGeneratedShard } from './generated-shard.ts';
import { exampleSeeds, generatedSubject } from './generated-subject.ts';

/**
 * Runs the values that fast-check generates, inside a vitest test. It is synchronous, because the user's test
 * continues as soon as it returns.
 *
 * @param second the second argument of the user's call, which this form does not have
 * @param from the function that the user called
 * @throws {Counterexample} if a property was violated
 * @throws {Error} if a run is not deterministic
 */
export function arbitraryGate<D, T extends ProcessTypes>(
  given: Gate<D, T>,
  second: unknown,
  from: (...values: never[]) => unknown,
): GateSummary {
  checkPeer(PEERS.arbitraries);
  if (typeof given.spec !== 'function' || !isArbitrary(given.of))
    throw new TypeError(
      'gate takes a name and a system, or one object with an arbitrary of and a function spec',
    );
  if (second !== undefined)
    throw new TypeError('gate takes no second argument here: put all options into the first');
  const location = thisTest();
  const { seed, runs, replay, shard } = readOverrides(process.env);
  const variables = {
    ...(seed === null ? {} : { LOCKSTEP_GATE_SEED: seed }),
    ...(runs === null ? {} : { LOCKSTEP_GATE_RUNS: String(runs) }),
  };
  const rerun = commandOf(location, {
    ...variables,
    ...(shard && { LOCKSTEP_SHARD: `${shard.number}/${shard.of}` }),
  });
  const bounds = { ...boundsOf({ ...given, runs: runs ?? given.runs }), limitMs: timeLeft() };
  const { exercise, requireComplete } = given;
  const own = exampleSeeds(given);
  const subject = generatedSubject(given, seed ?? String(given.seed ?? 0), location, rerun);
  const isSingleRun = own.length + (bounds.runs ?? Infinity) === 1;
  const terms = { location, replay, own, from: 1, bounds, exercise, requireComplete, isSingleRun };
  const outcome = runNow(gateLoop(subject, { ...terms, minRuns: 0, shard: shard ?? undefined }));
  // This is no counterexample, and `merge` must not get a file that looks like a pass.
  if (!outcome.isDeterministic) throw new Error(outcome.problem ?? '');
  if (shard !== null && replay === null)
    console.log(
      writeGeneratedShard({ ...outcome, shard, required: outcome.exercise ?? [], variables }, location),
    );
  if (outcome.problem !== null) throw new Counterexample([outcome.problem], from);
  const counts = outcome.evidence.tally
    .state()
    .properties.map(([id, { exercised }]) => [id, exercised] as const);
  return { runs: outcome.hashes.length, exercised: Object.fromEntries(counts), hashes: outcome.hashes };
}
