import * as fc from 'fast-check';
import type { Seed } from '../../reports/index.ts';
import { showNextRun } from '../../runner/debug/visible-run.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import { watchedRun } from '../../runner/run/run-world.ts';
import { repeatLater } from '../../runner/system/repeat-later.ts';
import type { ProcessTypes, RunSpec } from '../../sim/index.ts';
import { announceFailure } from '../announce-failure.ts';
import { drawingSeed } from '../environment-overrides.ts';
import { checkOptions, runsDoubts } from '../loop/check-options.ts';
import { shrinkMsOf } from '../loop/run-budget.ts';
import type { GateSubject } from '../loop/subject.ts';
import { arbitraryDoubts, globalSettingDoubts } from '../plan/arbitrary-doubts.ts';
import { drawnValues } from '../shrink/drawn-values.ts';
import type { TestLocation } from '../test-location.ts';
import { doubtsOf, replayByCommand, reportByCommand } from './command-report.ts';
import { reportCounterexample } from './counterexample-report.ts';
import type { Gate } from './gate-options.ts';
import { shrinkInput } from './input-shrinker.ts';
import { InputUse } from './input-use.ts';
import { replayOf } from './replay-counterexample.ts';
import { propertiesOf, specObserver } from './spec-obligations.ts';

/** The options that only this form of gate has. */
const OWN_OPTIONS = ['of', 'spec', 'shrinkRuns', 'examples', 'vocabulary', 'accept'];

/** Returns the seeds that stand for a gate's examples. The seed N stands for the Nth value that fast-check draws. */
export function exampleSeeds({ examples = [] }: { readonly examples?: readonly unknown[] }): readonly Seed[] {
  return examples.map((_, index) => `example ${index + 1}`);
}

/** Wraps a gate over generated values for the loop. `rerun` is the command that generates them again. */
export function generatedSubject<D, T extends ProcessTypes>(
  given: Gate<D, T>,
  seedOfValues: string,
  location: TestLocation,
  rerun: string,
): GateSubject {
  checkOptions(given, OWN_OPTIONS);
  const spec = (input: D): RunSpec<T> => ({ accept: given.accept ?? [], ...given.spec(input) });
  const vocabulary = given.vocabulary === undefined ? {} : { vocabulary: given.vocabulary };
  const shrinkMs = shrinkMsOf(given) ?? Infinity;
  const valueOf = valuesOf(given, drawingSeed(location.test, seedOfValues));
  const inputUse = new InputUse();
  return {
    properties: [],
    required: [],
    doubts: [
      ...runsDoubts(given),
      ...arbitraryDoubts(given.of),
      ...globalSettingDoubts(given),
      ...doubtsOf(given),
    ],
    run(seed) {
      const input = valueOf(seed).value;
      const built = spec(inputUse.watched(input));
      if (!('families' in Object(built)))
        throw new TypeError('gate: spec must return a RunSpec, and cannot be async');
      const observer = specObserver(built, given.exercise !== undefined);
      showNextRun();
      const result = watchedRun({ ...built, watch: [built.watch ?? [], observer.watches].flat() });
      const found = observer.findings(result);
      const claims = [...(found.claims ?? []), ...inputUse.add(input, built, result.hash)];
      return { result, ...found, claims, seed: built.seed, checked: propertiesOf(built) };
    },
    repeat: (seed) => repeatLater(() => spec(valueOf(seed).value), stackInFiles),
    report(seed, failed, position) {
      const value = valueOf(seed);
      if (failed.violation !== null)
        announceFailure(location, spec(value.value).seed, failed.violation, rerun);
      const end = performance.now() + shrinkMs;
      const canShrink = typeof seed === 'number' || given.of.canShrinkWithoutContext(value.value);
      const runs = canShrink ? (given.shrinkRuns ?? 500) : null;
      const found = { ...shrinkInput({ of: given.of, spec }, value, failed, { runs, end }), position };
      const lines =
        reportByCommand(given, found, location, end - performance.now()) ??
        reportCounterexample(found, spec, location, { ...vocabulary, rerun });
      return lines.join('\n');
    },
    replay: (trace) => replayByCommand(given, trace) ?? replayOf(trace, spec, location, vocabulary),
  };
}

/** Returns the value of each seed. Numbers must not decrease, because only the last value that was drawn is kept. */
function valuesOf<D, T extends ProcessTypes>(given: Gate<D, T>, seed: number): (seed: Seed) => fc.Value<D> {
  const examples = exampleSeeds(given);
  const values = drawnValues(given.of, seed);
  let last = { number: 0, value: undefined as fc.Value<D> | undefined };
  return (wanted) => {
    if (typeof wanted !== 'number')
      return new fc.Value(given.examples?.[examples.indexOf(wanted)] as D, undefined);
    while (last.value === undefined || last.number < wanted)
      last = { number: last.number + 1, value: values.next().value };
    return last.value;
  };
}
