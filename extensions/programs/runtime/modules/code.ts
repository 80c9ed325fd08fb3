import { createHash } from 'node:crypto';
import { realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, posix } from 'node:path';
import { guardConstructors } from '../../node/globals/generated-code.ts';
import { isProvided } from '../../node/modules.ts';
import type { CodeMeter } from '../../../../platform/programs/code-meter.ts';
import type { Invocation } from '../simulated-process.ts';
import { patchSharedClasses } from '../patches/shared-classes.ts';
import type { PatchedFiles } from '../../../../platform/programs/loadable-process.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import type { ProjectFiles, ProjectView } from './project-files.ts';
import { ProjectLayout, isWithin } from './project-layout.ts';
import { ProjectModules } from './project-modules.ts';
import { SourceLocations } from './source-locations.ts';
import { startProgram } from './start-program.ts';
import type { Preload } from './start-program.ts';
import { scanProject } from './static-scan.ts';
import type { NodeMode } from './node-mode.ts';
import { patchObjectUrls } from '../../node/globals/object-urls.ts';

/** The code of a program, ready to be started any number of times. */
export interface Code {
  /** Digest of the code known before any run. */
  readonly digest: string;
  /** Whether the program imports `lockstep/assert`. */
  readonly hasAssertions: boolean;
  /** The source texts of the program's own modules, excluding packages. Absent if it has none. */
  readonly sources?: readonly string[];
  /**
   * Returns the digest, assertion flag and sources, updated with all modules that runs have loaded so far.
   * Absent if runs load no further modules.
   */
  readonly loaded?: () => Pick<Code, 'digest' | 'hasAssertions' | 'sources'>;
  /** Returns the real files of the modules that the digest covers. Absent if the program has none. */
  readonly moduleFiles?: () => readonly string[];
  /** Adds probes to the program's own code. It is called after the code is loaded, and before the runs that count. */
  readonly measure?: ((meter: CodeMeter) => Promise<void> | void) | undefined;
  /** Runs the module, and returns its exports. */
  readonly start: () => unknown;
  /** The path of the entry file on the simulated machine. Default: the file of the invocation. */
  readonly file?: string;
  /** The program's working directory on the simulated machine. Default: `/`. */
  readonly directory?: string;
  /**
   * The arguments and environment from the program's start command. Absent if the program is started by its
   * file name.
   */
  readonly command?: Pick<Required<Invocation>, 'args' | 'env' | 'envFiles'>;
  /** The project files that are visible on the program's machine. By default, there are none. */
  readonly project?: ProjectFiles;
  /** The real files that a program without such a project sees. By default, there are none. */
  readonly view?: ProjectView;
  /** The code that an upgrade installs. Absent if the program has only one version. */
  readonly next?: { readonly code: Code; readonly isMigration?: true };
}

/** How a program's code is loaded. */
export interface CodeOptions extends Pick<Code, 'command'> {
  /** Packages whose native addons may run, besides the known ones. */
  readonly addons?: readonly string[];
  /** The packages that `--coverage` measures beside the project's own files. */
  readonly coverage?: readonly string[];
  /**
   * The real folder in which the program starts. If it is given, the project is mounted at `/app` on the
   * simulated machine; otherwise the entry file's folder is mounted at `/`.
   */
  readonly cwd?: string;
  /** The files that a known bug changes. */
  readonly patched?: PatchedFiles | undefined;
  /** The real folder of the module that calls `program()`. */
  readonly namedIn?: string;
  /** The modules to load before the entry file, resolved from the working directory. */
  readonly preloads?: readonly Preload[];
  /** How the command `node` runs the program. By default, the loader is lenient. */
  readonly mode?: NodeMode;
  /**
   * Maps a specifier to the real file that is loaded in its place. The replacement file itself can still
   * import the original.
   */
  readonly replacements?: Readonly<Record<string, string>>;
}

type Summary = ReturnType<NonNullable<Code['loaded']>>;

function mergeSummaries(old: Summary, next: Summary): Summary {
  return {
    digest: `${old.digest} ${next.digest}`,
    hasAssertions: old.hasAssertions || next.hasAssertions,
    sources: [...(old.sources ?? []), ...(next.sources ?? [])],
  };
}

/**
 * Combines a program's old code with the version that an upgrade installs. The digest and sources cover both.
 */
export function withNext(old: Code, next: NonNullable<Code['next']>): Code {
  const loaded = (): Summary => mergeSummaries(old.loaded?.() ?? old, next.code.loaded?.() ?? next.code);
  return { ...old, ...mergeSummaries(old, next.code), loaded, next };
}

/**
 * Resolves a program's entry file as `node` does, so the name may lack its extension or refer to a folder.
 * @throws {ProgramError} if there is no such file
 */
function entryFile(named: string): string {
  if (statSync(named, { throwIfNoEntry: false })?.isFile() === true) return named;
  try {
    return createRequire(named).resolve(named);
  } catch {
    throw new ProgramError('there is no such program', { file: named });
  }
}

/**
 * Determines the project layout for an entry file. An application under `node_modules` belongs to the project
 * that installed it, unless the system definition is itself part of that package.
 */
function layoutFor(file: string, { cwd, namedIn = '' }: CodeOptions): ProjectLayout {
  if (cwd !== undefined) {
    if (statSync(cwd, { throwIfNoEntry: false })?.isDirectory() !== true)
      throw new ProgramError("there is no such folder: cwd names a folder of the project, such as '.'", {
        file: cwd,
      });
    return new ProjectLayout(cwd, true);
  }
  const installedAt = [...file.matchAll(/[/\\]node_modules(?=[/\\])/g)].find(
    ({ 0: name, index }) => !isWithin(namedIn, file.slice(0, index + name.length)),
  );
  return new ProjectLayout(
    installedAt ? file.slice(0, installedAt.index + 1) : dirname(realpathSync(file)),
    false,
  );
}

/** Finds a program and compiles its own modules. @throws {ProgramError} */
export function loadProgramCode(named: string, options: CodeOptions = {}): Code {
  const { preloads = [], replacements = {}, addons = [], command } = options;
  const real = entryFile(named);
  const layout = layoutFor(real, options);
  const replaced = new Map(
    Object.entries(replacements).map(([name, file]) => [name, realpathSync(entryFile(file))]),
  );
  const modules = new ProjectModules(layout, replaced, addons, options.mode, options.patched);
  const file = modules.add(realpathSync(real));
  const preloaded = preloads.flatMap(({ kind, specifier }) => {
    const found = modules.resolve(specifier, posix.join(layout.directory, '[preload]'), kind);
    return typeof found === 'string' ? [found] : [];
  });
  const others = [...replaced.values()].map((each) => modules.add(each));
  const covered = scanProject(modules, [file, ...preloaded, ...others], isProvided);
  guardConstructors();
  patchSharedClasses();
  patchObjectUrls();
  const loaded = (): Summary => {
    const files = [...new Map([...modules.hashes, ...covered])].map((entry) => entry.join(' ')).sort();
    const text = JSON.stringify([file, layout.directory, preloads, [...replaced.keys()], command, files]);
    return {
      digest: createHash('sha256').update(text).digest('hex').slice(0, 16),
      hasAssertions: modules.hasAssertions,
      sources: [...modules.ownTexts.values()],
    };
  };
  const project = { modules, sourceLocations: new SourceLocations(modules, dirname(realpathSync(real))) };
  return {
    ...loaded(),
    loaded,
    moduleFiles: () =>
      [...modules.hashes.keys(), ...covered.keys()].flatMap(
        (path) => modules.realPath(path) ?? modules.files.fileAt(path) ?? [],
      ),
    file,
    directory: layout.directory,
    ...(command !== undefined && { command }),
    project: modules.files,
    measure: (meter) => modules.measure(meter, options.coverage ?? []),
    start: () => startProgram(project, { path: file }, preloads),
  };
}
