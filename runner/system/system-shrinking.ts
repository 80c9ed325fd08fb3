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
  withOrigin,
} from '../fix/origin.ts';
import type { Origin } from '../fix/origin.ts';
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
}

/** Starts shrinking a failed run. `directory` is the absolute path of the folder that will hold the shrunk scenario. */
export function systemShrinking(
  loaded: LoadedSystem,
  failure: SystemFailure,
  directory: string,
  host: Host,
): ShrinkSearch {
  const { scenario, input, violation, smallest = input } = failure;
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

  function originOf(counts: WorldCounts): Omit<Origin, 'injected'> {
    // A scenario that is shrunk again keeps its first origin.
    const { origin: encoded } = scenario.shrunkWith ?? {};
    const earlier = encoded === undefined ? undefined : decodeOrigin(encoded, form);
    if (typeof earlier === 'object') return earlier.origin;
    return {
      run: {
        scenario: scenario.name,
        seed: input.seed,
        plan: input.plan,
        configuration: form.configurationOf(failure),
      },
      allowed: allowedFaults(input, failure.inputOf),
      isGenerated: isGeneratedBy(loaded.system, failure.inputOf),
      responseShare: responseShareIn(counts),
    };
  }

  let known: ReturnType<typeof originOf> | undefined;
  return new RunShrinking(reduction.start, {
    ...reduction,
    specOf: (candidate) => specOf(loaded, { input: reduction.inputOf(candidate), selected }),
    withOrigin(file, original, shrunk) {
      known ??= originOf(original);
      const origin = encodeOrigin({ ...known, injected: injectedIn(shrunk) });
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
