import type { ChosenInput, CommonScenario, SystemInput, Violation, WorldCounts } from '../../sim/index.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import type { ShrinkSearch } from '../backend/simulation-backend.ts';
import {
  allowedFaults,
  decodeOrigin,
  encodeOrigin,
  injectedIn,
  isGeneratedBy,
  responseShareIn,
  sampledInputs,
  withOrigin,
} from '../fix/origin.ts';
import type { Origin, RecordedRun } from '../fix/origin.ts';
import { largerRuns } from '../fix/larger-runs.ts';
import { lengthRangesOf } from '../../sim/debugging/shrink/fault-lengths.ts';
import type { Host } from '../host/host.ts';
import { RunShrinking } from '../shrink/run-shrinking.ts';
import { checkedOf } from './checked-properties.ts';
import { formOf, specOf, systemRun } from './system-run.ts';

/** A failed run of a system. */
interface SystemFailure extends ChosenInput<SystemInput> {
  readonly scenario: CommonScenario;
  readonly violation: Violation;
  /** A smaller input that is known to fail in the same way. */
  readonly smallest: SystemInput | undefined;
  /** Returns the scenario's input for another seed. */
  readonly inputOf: (seed: number) => SystemInput;
  /** The options with which the command runs other seeds of the scenario, if it can. */
  readonly rerun: readonly string[] | undefined;
}

/** Starts shrinking a failed run. `directory` is the absolute path of the folder that will hold the shrunk scenario. */
export function systemShrinking(
  loaded: LoadedSystem,
  failure: SystemFailure,
  directory: string,
  host: Host,
): ShrinkSearch {
  const { scenario, input, violation, rerun, smallest = input } = failure;
  const form = formOf(loaded, host);
  const reduction = form.reduce(
    scenario,
    smallest,
    violation,
    directory,
    host.computeCodeDigest?.() ?? host.codeDigest,
  );
  // Only the violated property is checked, because a smaller run need not satisfy all others.
  const selected = [violation.property];

  const recorded = (name: string, chosen: ChosenInput<SystemInput>): RecordedRun => ({
    scenario: name,
    seed: chosen.input.seed,
    plan: chosen.input.plan,
    configuration: form.configurationOf(chosen),
  });

  /** Returns the parts of the origin that do not depend on the shrunk run, and the inputs that show its sizes. */
  function originOf(
    counts: WorldCounts,
  ): Omit<Origin, 'injected'> & { readonly samples: readonly SystemInput[] } {
    // A scenario that is shrunk again keeps its first origin.
    const { origin: encoded } = scenario.shrunkWith ?? {};
    const earlier = encoded === undefined ? undefined : decodeOrigin(encoded, form);
    if (typeof earlier === 'object')
      return { ...earlier.origin, samples: [earlier.input, ...earlier.larger] };
    const samples = sampledInputs(input, failure.inputOf);
    return {
      samples,
      run: recorded(scenario.name, failure),
      ...(rerun && { rerun }),
      allowed: allowedFaults(samples),
      lengths: lengthRangesOf(samples.flatMap(({ plan }) => plan.faults)),
      isGenerated: isGeneratedBy(loaded.system, failure.inputOf),
      responseShare: responseShareIn(counts),
    };
  }

  let known: ReturnType<typeof originOf> | undefined;
  return new RunShrinking(reduction.start, {
    ...reduction,
    specOf: (candidate) => specOf(loaded, { input: reduction.inputOf(candidate), selected }),
    wholeSpecOf: (candidate) =>
      specOf(loaded, { input: reduction.inputOf(candidate), selected: failure.selected }),
    withOrigin(candidate, file, original, shrunk) {
      const { samples, ...lasting } = (known ??= originOf(original));
      const larger = largerRuns(candidate, samples, reduction, loaded.system).map((each) =>
        recorded(reduction.name, { input: each, selected }),
      );
      const origin = encodeOrigin({ ...lasting, larger, injected: injectedIn(shrunk) });
      return { origin, file: withOrigin(file, origin, form) };
    },
    runOf(candidate, nearby, origin) {
      const shrunk = reduction.inputOf(candidate);
      const properties = checkedOf(form.propertiesIn(shrunk), selected);
      const recipe = { scenario: reduction.name, input: shrunk, selected, properties, origin };
      return systemRun(loaded, { ...recipe, ...(nearby && { nearby }) }, host);
    },
  });
}
