import { isSettling } from '../../sim/index.ts';
import type { DefinedSystem, Process, ProcessTypes, SettlingProcess } from '../../sim/index.ts';
import type { InitialFiles } from '../os/disk/initial-files.ts';
import { baselineProfileOf } from './baseline-profile.ts';
import { calibrate } from './calibration.ts';
import { setWatchdog } from './watchdog/watchdog.ts';

/** What a program has done since it was started. */
export interface Habits {
  /** The delays of its timers, in milliseconds. */
  readonly delays: readonly number[];
  readonly syncsFiles: boolean;
  readonly changesFiles?: boolean;
  /** The names of the functions that its module exports. While it is loading, the names of all exports. Absent: it has failed before. */
  readonly functions?: readonly string[];
  /** The first TCP port that it listens on; null: none. */
  readonly port?: number | null;
}

/** A node that runs a program, a server or a mock: the result of `program`, `postgres`, `httpService` and the like. */
export interface ProgramProcess extends SettlingProcess<ProcessTypes> {
  /** There if it is a shared disk: what is on that at first. */
  readonly sharedFiles?: InitialFiles;
  /** There if it is a database, once it is loaded: the paths of the files that have made its tables. */
  schemaFiles?(): readonly string[];
  /** Loads the code, before any run. Returns a digest of it, with the modules that runs have loaded so far. `earlier`: what it begins with. */
  load(folderOf?: FolderOf, earlier?: EarlierRelease): Promise<string>;
  /** What the program with this state does, as far as it matters to faults. */
  habits(state: unknown): Habits;
  /** Whether the module of the program has run to its end, with what it awaits at the top level; or the program has ended. */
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
  const present = earlier === undefined ? [] : notDeployed(system);
  const digests = (system.programs ?? [])
    .filter(isProgram)
    .map((process) => process.load(folderOf, present.includes(process) ? undefined : earlier));
  return (await Promise.all(digests)).join(' ');
}

/** The user's programs that a system with steps of a deployment leaves out of them, such as the clients of the test. */
function notDeployed(system: DefinedSystem): readonly Process<ProcessTypes>[] {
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
 * Loads the programs of a system, observes them, so that faults fit them, and returns a digest of them all. `folderOf`: for
 * systems whose modules were bundled, so that stacks do not name their files.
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
    const habits = await baselineProfileOf(system);
    system.learn(habits);
    system.service?.calibrate(await calibrate(system, habits));
  }
  return loadCode(system);
}

/** Whether a process runs a program. */
export function isProgram(process: Process<ProcessTypes>): process is ProgramProcess {
  return isSettling(process) && 'load' in process;
}
