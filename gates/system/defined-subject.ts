import type { Seed } from '../../reports/index.ts';
import { showNextRun } from '../../runner/debug/visible-run.ts';
import { UNKNOWN_CODE } from '../../runner/host/host.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import { isSameRun } from '../../runner/run/nondeterminism.ts';
import { withTestedSuspicions } from '../../platform/programs/control-run.ts';
import { decidingOutcome, mayOmitFaults } from '../../runner/run/without-faults.ts';
import { repeatLater } from '../../runner/system/repeat-later.ts';
import { scenarioObligations } from '../../runner/system/scenario-obligations.ts';
import { formOf, observerOf, causesOfDifference } from '../../runner/system/system-run.ts';
import { withoutFaults } from '../../sim/index.ts';
import type { DefinedSystem, SystemInput } from '../../sim/index.ts';
import { NO_CHANGES } from './system-subject.ts';
import type { DrawnInputs, SystemSubject, GateTest } from './system-subject.ts';
import { resultOf, specOf, withPosition, withinTest } from './test-system.ts';
import { loadPrograms } from '../../runner/system/load-programs.ts';

/**
 * Wraps a system that a test has defined or imported in the interface through which a gate runs, reports and
 * replays it. The code for failures is loaded lazily, because most gates pass and do not need it.
 */
export async function definedSubject(
  system: DefinedSystem,
  test: GateTest,
  drawn?: DrawnInputs,
): Promise<SystemSubject> {
  await loadPrograms(system);
  const loaded = withinTest(system, test.location, UNKNOWN_CODE);
  const form = formOf(loaded, { directory: process.cwd() });
  const properties = form.propertiesOf(form.plainest);
  const obligations = scenarioObligations(
    form.plainest,
    drawn ? 'drawn' : 'user',
    NO_CHANGES,
    form,
    properties,
  );
  const inputOf = (seed: Seed): SystemInput => drawn?.inputOf(seed) ?? system.generate(seed);
  const observe = async (input: SystemInput) => {
    const observer = observerOf(loaded, input, false, { obligations: obligations.ofRun(input) });
    const result = await resultOf(system, input, observer.watches);
    return { result, ...observer.findings(result) };
  };
  const outcomeOf = async (input: SystemInput) =>
    decidingOutcome(await observe(input), (omitted) =>
      drawn === undefined && mayOmitFaults(system) ? observe(withoutFaults(input, omitted)) : undefined,
    );
  const withRunner = () => import('./module-of.ts');
  return {
    properties,
    required: obligations.required,
    doubts: drawn?.doubts ?? [],
    async run(seed) {
      const input = inputOf(seed);
      showNextRun();
      return withTestedSuspicions(await outcomeOf(input), (control) => observe(control(input, system)));
    },
    async repeat(seed, first) {
      // Programs read clocks and random numbers, and get those of the simulation.
      if (system.programs !== undefined) {
        const { result } = await outcomeOf(inputOf(seed));
        const causes = isSameRun(first, result)
          ? []
          : await causesOfDifference(loaded, () => specOf(system, inputOf(seed)));
        return { result, causes };
      }
      try {
        return repeatLater(() => specOf(system, inputOf(seed), false), stackInFiles);
      } catch (error) {
        throw withPosition(error);
      }
    },
    report: async (seed, failed, position) =>
      `${await (await withRunner()).reportOfDefined(system, seed, failed, test, drawn)}\n\n${position}.`,
    campaign: async (seed) => (await withRunner()).campaignOfDefined(system, seed, test.location, drawn),
    replay: async (trace) => (await withRunner()).replayOfDefined(system, trace, test),
  };
}
