import { basename } from 'node:path';
import type { GateCommand, Seed } from '../../reports/index.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { UNKNOWN_CODE } from '../../runner/host/host.ts';
import { readTrace } from '../../runner/replay/trace-file.ts';
import { definingModule } from '../../runner/system/defining-module.ts';
import type { LoadedSystem } from '../../runner/backend/loaded-system.ts';
import { digestOfModule } from '../../runner/system/module-digest.ts';
import { isSystemConfiguration } from '../../runner/system/plain-form.ts';
import { PROGRAM_SUPPORT } from '../../runner/system/program-support.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import type { StackOf } from '../../runner/host/stack-locations.ts';
import { openSystem, openSystemTrace } from '../../runner/system/system-backend.ts';
import type { DefinedSystem, RunResult } from '../../sim/index.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { resultOf } from './defined-subject.ts';
import { replayInTest, runInTest } from './run-in-test.ts';
import type { CampaignSubject, GateSubject, GateTest } from './subject.ts';
import { testHost } from './test-host.ts';

/**
 * Reruns and shrinks a failing seed of a test's system, and returns the report, as {@link GateSubject.report}
 * requires. It runs the system's module if there is one, and otherwise the system as the test defined it.
 */
export async function reportOfDefined(
  system: DefinedSystem,
  seed: Seed,
  { hash }: RunResult,
  test: GateTest,
): Promise<string> {
  const { location } = test;
  const isSame = async (other: LoadedSystem): Promise<boolean> =>
    (await resultOf(other.system, seed)).hash === hash;
  const module = await definingModule(system, process.cwd(), isSame);
  const loaded = module ?? withinTest(system, location, UNKNOWN_CODE);
  const backend = {
    open: (_path: string, changes: Parameters<typeof openSystem>[1]) =>
      openSystem({ loaded, scenario: null }, changes, testHost()),
  };
  return runInTest(loaded.path, seed, test, backend, module === null ? byTest(location) : undefined);
}

/**
 * Prepares a test's system for the runner's campaigns, as {@link GateSubject.campaign} requires. `seed` is
 * the first seed.
 */
export async function campaignOfDefined(
  system: DefinedSystem,
  seed: Seed,
  location: TestLocation,
): Promise<CampaignSubject> {
  const { hash } = await resultOf(system, seed);
  const isSame = async (other: LoadedSystem): Promise<boolean> =>
    (await resultOf(other.system, seed)).hash === hash;
  const module = await definingModule(system, process.cwd(), isSame);
  const loaded =
    module === null
      ? withinTest(system, location, await digestOfModule(location.file))
      : // Test the very object that the test has, not the reloaded one.
        { ...module, system, stackOf: eitherOf(stackInFiles, module.stackOf) };
  return {
    scenario: loaded.path,
    open: (_path, changes) => openSystem({ loaded, scenario: null }, changes, testHost()),
    ...(module === null ? { gate: byTest(location) } : {}),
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
): ReturnType<GateSubject['replay']> {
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

/** Wraps a test's system as a {@link LoadedSystem}, in place of one loaded from a module. */
function withinTest(system: DefinedSystem, { file }: TestLocation, digest: string): LoadedSystem {
  const name = basename(file).replace(/(\.(test|spec))?\.[cm]?[jt]sx?$/, '');
  return {
    path: `./${file}`,
    name,
    digest,
    system,
    programSupport: PROGRAM_SUPPORT,
    reload: null,
    stackOf: stackInFiles,
  };
}

/** Returns the rerun command for runs that only the test can execute. */
function byTest(location: TestLocation): GateCommand {
  return { test: commandOf(location, {}) };
}
