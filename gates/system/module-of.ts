import { runCommand } from '../../reports/index.ts';
import type { GateCommand, Seed } from '../../reports/index.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { UNKNOWN_CODE } from '../../runner/host/host.ts';
import { readTrace } from '../../runner/replay/trace-file.ts';
import { mayOmitFaults } from '../../runner/run/without-faults.ts';
import { definingModule } from '../../runner/system/defining-module.ts';
import type { LoadedSystem } from '../../runner/backend/loaded-system.ts';
import { digestOfModule } from '../../runner/system/module-digest.ts';
import { isSystemConfiguration } from '../../runner/system/plain-form.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import type { StackOf } from '../../runner/host/stack-locations.ts';
import { openSystem } from '../../runner/system/system-backend.ts';
import { openSystemTrace } from '../../runner/system/system-trace.ts';
import type { DefinedSystem, RunResult } from '../../sim/index.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { resultOf, withinTest } from './test-system.ts';
import { replayInTest, runInTest } from './run-in-test.ts';
import type { CampaignSubject, DrawnInputs, GateTest } from './system-subject.ts';
import { testHost } from './test-host.ts';
import type { GateReplay } from '../loop/subject.ts';
import { loadPrograms } from '../../runner/system/load-programs.ts';

/**
 * Reruns and shrinks a failing seed of a test's system, and returns the report, as {@link GateSubject.report}
 * requires. It runs the system's module if there is one, and otherwise the system as the test defined it.
 */
export async function reportOfDefined(
  system: DefinedSystem,
  seed: Seed,
  failed: RunResult,
  test: GateTest,
  drawn?: DrawnInputs,
): Promise<string> {
  const { location, failure } = test;
  // The failed run may differ from the one that the seed generates.
  const module = await moduleOf(system, seed, drawn || mayOmitFaults(system) ? undefined : failed);
  const loaded = module ?? withinTest(system, location, UNKNOWN_CODE);
  const smallest = await drawn?.shrink(seed, failed, failure.shrinkMs);
  const opened = {
    loaded,
    scenario: null,
    ...(drawn && smallest && { drawn: { inputOf: drawn.inputOf, smallest } }),
  };
  const backend = {
    open: (_path: string, changes: Parameters<typeof openSystem>[1]) =>
      openSystem(opened, changes, testHost()),
  };
  // The command can replay a drawn run, but only the test can draw it again.
  const rerun = drawn && { rerunCommand: runCommand(seed, byTest(location)) };
  const gate = module === null ? byTest(location) : undefined;
  return runInTest(loaded.path, seed, { ...test, failure: { ...failure, ...rerun } }, backend, gate);
}

/**
 * Prepares a test's system for the runner's campaigns, as {@link SystemSubject.campaign} requires. `seed` is
 * the first seed.
 */
export async function campaignOfDefined(
  system: DefinedSystem,
  seed: Seed,
  location: TestLocation,
  drawn?: DrawnInputs,
): Promise<CampaignSubject> {
  const module = await moduleOf(system, seed);
  const loaded =
    module === null
      ? withinTest(system, location, await digestOfModule(location.file))
      : // Test the very object that the test has, not the reloaded one.
        { ...module, system, stackOf: eitherOf(stackInFiles, module.stackOf) };
  return {
    scenario: loaded.path,
    open: (_path, changes) =>
      openSystem({ loaded, scenario: null, ...(drawn && { drawn }) }, changes, testHost()),
    ...(module === null || drawn !== undefined ? { gate: byTest(location) } : {}),
  };
}

/**
 * Combines two stack readers, because an error can come from the test's system or from its reloaded module.
 */
function eitherOf(inTest: StackOf, inModule: StackOf): StackOf {
  return (error) => {
    const places = inTest(error);
    return places.length > 0 ? places : inModule(error);
  };
}

/**
 * Replays the trace in `file` with a test's system, and returns its verdict and report, as
 * {@link GateSubject.replay} requires.
 */
export function replayOfDefined(
  system: DefinedSystem,
  file: string,
  { location, failure }: GateTest,
): Promise<GateReplay> {
  const host = testHost();
  const backend = {
    mutants: () => [],
    openTrace(path: string) {
      const trace = readTrace(path, host.directory);
      const { configuration } = trace.header;
      if (!isSystemConfiguration(configuration))
        throw new CommandError('trace', 'this is not the trace of a system', { position: { file: path } });
      const loaded = withinTest(system, location, configuration.moduleDigest);
      return openSystemTrace(trace, loaded, path, host);
    },
  };
  return replayInTest(file, failure, backend, byTest(location));
}

/** Loads the module whose default export is a test's system. It must give the same run for a seed. */
async function moduleOf(system: DefinedSystem, seed: Seed, known?: RunResult): Promise<LoadedSystem | null> {
  const runOf = async (each: DefinedSystem): Promise<RunResult> => {
    await loadPrograms(each);
    return resultOf(each, each.generate(seed));
  };
  const { hash } = known ?? (await runOf(system));
  return definingModule(system, process.cwd(), async (other) => (await runOf(other.system)).hash === hash);
}

/** Returns the rerun command for runs that only the test can execute. */
function byTest(location: TestLocation): GateCommand {
  return { test: commandOf(location, {}) };
}
