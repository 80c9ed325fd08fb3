import { basename } from 'node:path';
import { withStoppableSteps } from '../../platform/watchdog/stoppable-steps.ts';
import type { LoadedSystem } from '../../runner/backend/loaded-system.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import { locateLoop } from '../../runner/run/endless-steps.ts';
import { inSlices } from '../../runner/run/run-world.ts';
import { withErrorLocations } from '../../runner/system/error-locations.ts';
import { checkedRun, faultOf } from '../../runner/system/repeat-later.ts';
import { ImpureProcessError, createWorld } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, RunResult, RunSpec, SystemInput } from '../../sim/index.ts';
import type { TestLocation } from '../test-location.ts';
import { yieldNow } from './test-host.ts';
import { loadPrograms } from '../../runner/system/load-programs.ts';
import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';

/** Wraps a test's system as a {@link LoadedSystem}, in place of one loaded from a module. */
export function withinTest(system: DefinedSystem, { file }: TestLocation, digest: string): LoadedSystem {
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

/** Runs an input. The programs of the system are loaded when they are first needed. */
export async function resultOf(
  system: DefinedSystem,
  input: SystemInput,
  watch: RunSpec<ProcessTypes>['watch'] = [],
): Promise<RunResult> {
  await loadPrograms(system);
  const world = createWorld({ ...specOf(system, input), watch });
  await inSlices(world, yieldNow).catch((error: unknown) => {
    throw system.programs === undefined ? withPosition(error) : error;
  });
  await yieldNow();
  return world.result();
}

/**
 * Builds the run of an input, in which an endless step can be stopped. Its errors have the signatures that the command gives
 * them. The purity checks are innermost, because they recognise a mutation by its own error.
 */
export function specOf(system: DefinedSystem, input: SystemInput, quick = true): RunSpec<ProcessTypes> {
  const checked = checkedRun(system, system.build(input, true), quick);
  return withStoppableSteps(withErrorLocations(checked, stackInFiles), locateLoop);
}

/** Gives the error of an impure process its source position, and returns any other error as it is. */
export function withPosition(error: unknown): unknown {
  return error instanceof ImpureProcessError ? faultOf(error, stackInFiles) : error;
}
