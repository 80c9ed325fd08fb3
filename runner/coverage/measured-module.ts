import { realpathSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import type { BuildFailure } from 'esbuild';
import type { DefinedSystem } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { BUILT_IN_PROBES } from './built-in-probes.ts';
import type { InstrumentedSystem } from './instrument-system.ts';
import { Probes } from './probes.ts';
import type { ProgramSupport } from '../../platform/programs/program-support.ts';

/** The sources of a user's system with probes, and the object that they call. */
interface MeasuredModule extends Pick<InstrumentedSystem, 'sources'> {
  readonly probes: Probes;
}

/**
 * Adds probes to the files of a user's system, except those of packages. `changed` has the patches of a known bug.
 *
 * @throws {CommandError} of kind `system` if a file cannot be parsed
 */
export async function instrumentModule(
  path: string,
  directory: string,
  changed: ReadonlyMap<string, string>,
): Promise<MeasuredModule> {
  const { instrumentSystem } = await import('./instrument-system.ts');
  // esbuild resolves symbolic links in the paths of the files.
  const module = realpathSync(resolve(directory, path));
  // The system may itself be in a package, as Lockstep's examples are.
  const folder = dirname(module) + sep;
  const { sources, points } = await instrumentSystem({
    module,
    exported: 'default',
    directory: realpathSync(directory),
    changed,
    isMeasured: (source) =>
      !(source.startsWith(folder) ? source.slice(folder.length) : source).split(sep).includes('node_modules'),
  }).catch((cause: unknown) => {
    const [first] = (cause as Partial<BuildFailure>).errors ?? [];
    if (first === undefined) throw cause;
    const message = `--coverage cannot instrument it: ${first.text}`;
    throw new CommandError('system', message, { position: { file: path }, cause });
  });
  return { sources, probes: new Probes(points) };
}

/**
 * Returns the probes in the nodes of a loaded system: those of its programs if it has any, and otherwise its own, unless
 * it only adds properties to the built-in system.
 */
export async function probesOf(
  system: DefinedSystem,
  own: Probes,
  support: ProgramSupport | null,
  directory: string,
): Promise<Probes | null> {
  if (system.programs === undefined || support === null)
    return system.form?.extendsSystem === undefined ? own : BUILT_IN_PROBES;
  let probes: Probes | null = null;
  const points = await support.measure(system, directory, {
    hitInNode: (index) => probes?.hitInNode(index),
    addLate: (...file) => probes?.addLate(...file),
  });
  probes = new Probes(points);
  return probes;
}
