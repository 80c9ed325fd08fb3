import type { DefinedSystem, Process, ProcessTypes } from '../../../sim/index.ts';
import { baselineProfileOf } from './baseline-profile.ts';
import { calibrate } from './calibration.ts';
import { setWatchdog } from '../../../platform/watchdog/watchdog.ts';
import { isProgram } from '../../../platform/programs/loadable-process.ts';
import type {
  FolderOf,
  EarlierRelease,
  ProgramProcess,
  PatchedFiles,
} from '../../../platform/programs/loadable-process.ts';
import { loadBeforeNextRun } from './pending-loads.ts';
import { ProgramError } from '../../../platform/programs/program-error.ts';

/** Loads the code of a system's programs. Returns a digest of it all. */
export async function loadCode(
  system: DefinedSystem,
  folderOf?: FolderOf,
  earlier?: EarlierRelease,
  patched?: PatchedFiles,
): Promise<string> {
  // Start the watchdog now, so that its thread starts up while the code loads.
  if (system.programs !== undefined) setWatchdog(false);
  const present = earlier === undefined ? [] : undeployedPrograms(system);
  const digests = (system.programs ?? [])
    .filter(isProgram)
    .map((process) => process.load(folderOf, present.includes(process) ? undefined : earlier, patched));
  if (!followedSystems.has(system)) loadOtherPrograms(system, folderOf, earlier, patched);
  return (await Promise.all(digests)).join(' ');
}

/** The systems for which {@link loadOtherPrograms} has been called. */
const followedSystems = new WeakSet<DefinedSystem>();

/** Arranges to load the programs that a system creates for other settings than its defaults. */
function loadOtherPrograms(
  system: DefinedSystem,
  folderOf?: FolderOf,
  earlier?: EarlierRelease,
  patched?: PatchedFiles,
): void {
  followedSystems.add(system);
  const loaded = new WeakSet<object>(system.programs);
  const load = async (name: string, process: ProgramProcess): Promise<void> => {
    if (loaded.has(process)) return;
    await process.load(folderOf, undefined, patched);
    // The run's plan was generated before this load, and so without the node's part in the deployment.
    if (earlier !== undefined || (process.change?.() ?? null) !== null)
      throw new ProgramError(
        `the node ${name} is created separately for each value of the settings, so it cannot take part in an upgrade. ` +
          'Create its process once, outside the function `nodes`.',
        null,
      );
    loaded.add(process);
  };
  system.onBuild?.((nodes) => {
    for (const { name, process } of nodes)
      if (isProgram(process) && !loaded.has(process)) loadBeforeNextRun(() => load(name, process));
  });
}

/**
 * Returns the user's programs that take part in no step of the system's deployment, such as the test's
 * clients. Empty if the system has no deployment.
 */
function undeployedPrograms(system: DefinedSystem): readonly Process<ProcessTypes>[] {
  const { nodes, deployment } = system.build(system.generate(0), true).system;
  if (deployment === undefined) return [];
  const deployed = nodes.filter(({ name }) => deployment.flat().includes(name)).map(({ process }) => process);
  return (system.programs ?? []).filter(
    (process) => process.takesCalls === true && !deployed.includes(process),
  );
}

/** The code digest of each system whose programs have been profiled, or are being profiled. */
const profiledSystems = new WeakMap<DefinedSystem, Promise<string>>();

/**
 * Loads and profiles a system's programs, so that faults can be tuned to them, and returns the digest of
 * their code. `folderOf` is needed for bundled systems, whose stack traces do not name their source files.
 */
export async function loadPrograms(
  system: DefinedSystem,
  folderOf?: FolderOf,
  earlier?: EarlierRelease,
  patched?: PatchedFiles,
): Promise<string> {
  await loadCode(system, folderOf, earlier, patched);
  const known = profiledSystems.get(system) ?? profileSystem(system);
  profiledSystems.set(system, known);
  return known;
}

/**
 * Runs a system without faults to measure its programs' timer delays, startup time and capacity, and returns
 * the digest of its code. The digest covers the modules that these runs load, which are the same in every
 * process, whatever seeds follow.
 */
async function profileSystem(system: DefinedSystem): Promise<string> {
  if (system.learn !== undefined) {
    const profile = await baselineProfileOf(system);
    system.learn(profile);
    system.service?.calibrate(await calibrate(system, profile));
  }
  return loadCode(system);
}
