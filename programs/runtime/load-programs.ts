import type { DefinedSystem, Process, ProcessTypes } from '../../sim/index.ts';
import { baselineProfileOf } from './baseline-profile.ts';
import { calibrate } from './calibration.ts';
import { setWatchdog } from './watchdog/watchdog.ts';
import { isProgram } from './loadable-process.ts';
import type { FolderOf, EarlierRelease } from './loadable-process.ts';

/** Loads the code of a system's programs. Returns a digest of it all. */
export async function loadCode(
  system: DefinedSystem,
  folderOf?: FolderOf,
  earlier?: EarlierRelease,
): Promise<string> {
  // Its thread starts while the code loads.
  if (system.programs !== undefined) setWatchdog(false);
  const present = earlier === undefined ? [] : undeployedPrograms(system);
  const digests = (system.programs ?? [])
    .filter(isProgram)
    .map((process) => process.load(folderOf, present.includes(process) ? undefined : earlier));
  return (await Promise.all(digests)).join(' ');
}

/** The user's programs that a system with steps of a deployment leaves out of them, such as the clients of the test. */
function undeployedPrograms(system: DefinedSystem): readonly Process<ProcessTypes>[] {
  const { nodes, deployment } = system.build(system.generate(0), true).system;
  if (deployment === undefined) return [];
  const deployed = nodes.filter(({ name }) => deployment.flat().includes(name)).map(({ process }) => process);
  return (system.programs ?? []).filter(
    (process) => process.takesCalls === true && !deployed.includes(process),
  );
}

/** The digest of each system whose programs have been observed, or are being observed. */
const observed = new WeakMap<DefinedSystem, Promise<string>>();

/**
 * Loads and profiles a system's programs, so that faults can be tuned to them, and returns their digest. `folderOf`:
 * for bundled systems, whose stack traces do not name their source files.
 */
export async function loadPrograms(
  system: DefinedSystem,
  folderOf?: FolderOf,
  earlier?: EarlierRelease,
): Promise<string> {
  await loadCode(system, folderOf, earlier);
  const known = observed.get(system) ?? observe(system);
  observed.set(system, known);
  return known;
}

/** The digest covers the modules that this one run loads. It is the same run in every process, whatever seeds follow. */
async function observe(system: DefinedSystem): Promise<string> {
  if (system.learn !== undefined) {
    const profile = await baselineProfileOf(system);
    system.learn(profile);
    system.service?.calibrate(await calibrate(system, profile));
  }
  return loadCode(system);
}
