import { isSettling } from '../../sim/index.ts';
import type { DefinedSystem, Process, ProcessTypes, SettlingProcess } from '../../sim/index.ts';
import type { InitialFiles } from '../os/disk/initial-files.ts';
import { baselineProfileOf } from './baseline-profile.ts';
import { calibrate } from './calibration.ts';
import { setWatchdog } from './watchdog/watchdog.ts';

/** The observed behaviour of a program since its start. */
export interface Habits {
  /** The delays of its timers, in milliseconds. */
  readonly delays: readonly number[];
  readonly syncsFiles: boolean;
  readonly changesFiles?: boolean;
  /**
   * The names of the functions that its module exports; while it is loading, of all exports. Absent if it failed
   * while loading.
   */
  readonly functions?: readonly string[];
  /** The first TCP port that it listens on; null: none. */
  readonly port?: number | null;
}

/** A node that runs a program, a server or a mock: the result of `program`, `postgres`, `httpService` and the like. */
export interface ProgramProcess extends SettlingProcess<ProcessTypes> {
  /** Only on a shared disk: its initial files. */
  readonly sharedFiles?: InitialFiles;
  /** Only on a database, once loaded: the paths of its schema files. */
  schemaFiles?(): readonly string[];
  /**
   * Loads the code, before any run. Returns its digest, including the modules that runs have loaded so far.
   * `earlier`: the release that it starts with.
   */
  load(folderOf?: FolderOf, earlier?: EarlierRelease): Promise<string>;
  /** The observed behaviour of the program with this state, for tuning faults. */
  habits(state: unknown): Habits;
  /** Whether the program's module has finished evaluating, including top-level `await`, or the program has exited. */
  hasLoaded(state: unknown): boolean;
}

/** The folder of the source file in which an error was made; undefined if that is not known. */
export type FolderOf = (error: Error) => string | undefined;

/** An earlier release of the project. Each function gives its counterpart of a path in the working tree, or null if it has none. */
export interface EarlierRelease {
  /** With its dependencies, and built. */
  program(path: string): Promise<string | null>;
  /** A file or a folder, as it was committed. */
  files(path: string): Promise<string | null>;
}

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

/** Whether a process runs a program. */
export function isProgram(process: Process<ProcessTypes>): process is ProgramProcess {
  return isSettling(process) && 'load' in process;
}
