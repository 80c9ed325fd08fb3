import { ASSERTIONS_HOLD } from '../../programs/properties/assertions.ts';
import { programObserver } from '../../programs/properties/program-observer.ts';
import { loadPrograms } from '../../programs/runtime/load-programs.ts';
import type { Seed } from '../../reports/index.ts';
import { showNextRun } from '../../runner/debug/visible-run.ts';
import { isSameRun } from '../../runner/run/nondeterminism.ts';
import { inSlices } from '../../runner/run/run-world.ts';
import { causesOfDifference } from '../../runner/system/first-difference.ts';
import { faultOf, repeatLater, strictRun } from '../../runner/system/repeat-later.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import { ImpureProcessError, createWorld } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, RunResult, RunSpec } from '../../sim/index.ts';
import { yieldNow } from './subject.ts';
import type { ObservedRun, GateSubject, GateTest } from './subject.ts';
import { locateLoop } from '../../runner/run/endless-steps.ts';
import { withStoppableSteps } from '../../programs/runtime/watchdog/stoppable-steps.ts';

/**
 * Wraps a system that a test has defined or imported in the interface through which a gate runs, reports and
 * replays it. The runner is loaded lazily, because most gates pass and do not need it.
 */
export function definedSubject(system: DefinedSystem, test: GateTest): GateSubject {
  return {
    required: system.properties.filter(({ id }) => id !== ASSERTIONS_HOLD),
    run: (seed) => observedRun(system, seed),
    async repeat(seed, first) {
      // Programs read clocks and random numbers, and get those of the simulation.
      if (system.programs !== undefined) {
        const result = await resultOf(system, seed);
        const causes = isSameRun(first, result) ? [] : await causesOfDifference(() => specOf(system, seed));
        return { result, causes };
      }
      try {
        return repeatLater(() => strictRun(specOf(system, seed)), stackInFiles);
      } catch (error) {
        throw error instanceof ImpureProcessError ? faultOf(error, stackInFiles) : error;
      }
    },
    async report(seed, failed) {
      const { reportOfDefined } = await import('./module-of.ts');
      return reportOfDefined(system, seed, failed, test);
    },
    async campaign(seed) {
      const { campaignOfDefined } = await import('./module-of.ts');
      return campaignOfDefined(system, seed, test.location);
    },
    async replay(trace) {
      const { replayOfDefined } = await import('./module-of.ts');
      await loadPrograms(system);
      return replayOfDefined(system, trace, test);
    },
  };
}

/** Runs a seed, and returns its result with the attempts of its programs. */
async function observedRun(system: DefinedSystem, seed: Seed): Promise<ObservedRun> {
  const observer = system.programs === undefined ? null : programObserver();
  await loadPrograms(system);
  showNextRun();
  const result = await resultOf(system, seed, observer?.watches);
  return { result, ...observer?.findings(result) };
}

/** The result of a seed. The programs of the system are loaded when they are first needed. */
export async function resultOf(
  system: DefinedSystem,
  seed: Seed,
  watch: RunSpec<ProcessTypes>['watch'] = [],
): Promise<RunResult> {
  await loadPrograms(system);
  const world = createWorld({ ...specOf(system, seed), watch });
  await inSlices(world, yieldNow);
  await yieldNow();
  return world.result();
}

function specOf(system: DefinedSystem, seed: Seed): RunSpec<ProcessTypes> {
  return withStoppableSteps(system.build(system.generate(seed), true), locateLoop);
}
