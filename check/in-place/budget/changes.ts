import { execFileSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { relativePath } from '../../../reports/paths.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { RunFile } from '../../agent/messages/messages.ts';
import { SourceFunctions } from '../../causes/source-functions.ts';

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;
/** Matches tests, documents and the settings of tools, which change a route only if it is seen to run them. */
const NO_PART_OF_SERVICE =
  /(?:^|\/)(?:(?:tests?|__tests__|spec|e2e)\/.*(?<!\.sql)|(?:.*[._-])?(?:test|spec)\.[cm]?[jt]sx?|(?:docs?|lockstep|\.github|\.vscode)\/.*|\.git\w+|LICENSE|.*\.(?:md|png|jpe?g|gif|svg|d\.ts))$/;

/** The names of the changed functions, by the path of their file. A file without any has changed as a whole. */
type ChangedFiles = ReadonlyMap<string, readonly string[]>;

/**
 * Returns the files that differ from the commit at which `HEAD` has left `ref`, including those that are not committed.
 * Their paths start from `directory`. Files in the folder `out` are left out.
 *
 * @throws {CommandError} if Git does not know the commit
 */
export function changedFiles(ref: string, directory: string, out: string): ChangedFiles {
  const git = (cwd: string, ...args: readonly string[]): string =>
    execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity }).replace(
      /\n$/,
      '',
    );
  try {
    const root = git(directory, 'rev-parse', '--show-toplevel');
    const base = git(root, 'merge-base', '--end-of-options', ref, 'HEAD');
    const lists = [
      git(root, 'diff', '--name-only', '--no-renames', '-z', base, '--'),
      git(root, 'ls-files', '--others', '--exclude-standard', '-z'),
    ];
    const here = realpathSync(directory);
    const paths = (lists.join('').match(/[^\0]+/g) ?? []).map((name) => relativePath(here, join(root, name)));
    const diffOf = (path: string): string =>
      git(here, '--literal-pathspecs', 'diff', '-U0', '--no-color', '--no-ext-diff', base, '--', path);
    return new Map(
      paths
        .filter((path) => !resolve(here, path).startsWith(join(resolve(here, out), '/')))
        .map((path) => [
          path,
          SOURCE_FILE.test(path) ? changedFunctions(resolve(here, path), diffOf(path)) : [],
        ]),
    );
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    throw new CommandError('usage', `--since ${ref}: Git finds no common commit of it and HEAD`, {
      notes: [stderr?.trim() || message, 'In CI, fetch the history first, as with fetch-depth: 0.'],
    });
  }
}

/**
 * Returns the functions that enclose the hunks of a diff without context lines, by the names that V8 has for them.
 * Returns none if a hunk has no such function, or if the file has another one with its name.
 */
function changedFunctions(path: string, diff: string): readonly string[] {
  const functions = new SourceFunctions().inFile(path);
  const names = Array.from(diff.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? /gm), ([, start, length = 1]) => {
    const before = Number(start) - Math.sign(Number(length));
    const after = before + Number(length) + 1;
    const enclosing = functions.findLast(
      ({ firstLine, lastLine }) => firstLine <= before && after <= lastLine,
    );
    return shortName(enclosing?.name ?? '');
  });
  const isUnique = (name: string): boolean =>
    name !== '' && functions.filter((each) => shortName(each.name ?? '') === name).length === 1;
  return names.every(isUnique) ? names : [];
}

/** Drops the class or the object from the name of a function. */
const shortName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Tells which routes run changed code. All of them may, if a change cannot be attributed to routes. */
export class Changes {
  /** The changed files that have made all routes count as changed. */
  unattributed: readonly string[];
  private readonly directory: string;
  private readonly files: Map<string, readonly string[]>;
  /** The changed source files of the service. A deleted one has changed those that imported it. */
  private readonly sources: readonly string[];
  /** For each route that has been observed, the functions that it has run in each changed file. */
  private readonly routes = new Map<string, Map<string, ReadonlySet<string>>>();

  constructor(files: ChangedFiles, directory: string) {
    const ofService = [...files.keys()].filter(
      (file) => !NO_PART_OF_SERVICE.test(file) || (/migrat/i.test(file) && SOURCE_FILE.test(file)),
    );
    this.directory = realpathSync(directory);
    this.files = new Map(files);
    this.unattributed = ofService.filter((file) => !SOURCE_FILE.test(file));
    this.sources = ofService.filter((file) => existsSync(resolve(directory, file)));
  }

  /** Records the source files that a request of a route has run. */
  observe(route: string, files: readonly RunFile[]): void {
    const run = this.routes.get(route) ?? new Map<string, ReadonlySet<string>>();
    this.routes.set(route, run);
    for (const { path, functions } of files) {
      const file = relativePath(this.directory, path);
      if (this.files.has(file))
        run.set(file, new Set([...(run.get(file) ?? []), ...functions.map(shortName)]));
    }
  }

  /**
   * Notes that the tests have run. A function that no request has run may affect all of its file, and a source file
   * that none has run, such as a migration, may affect any route.
   */
  conclude(): void {
    const runs = [...this.routes.values()];
    for (const [file, names] of this.files)
      if (!names.every((name) => runs.some((run) => run.get(file)?.has(name)))) this.files.set(file, []);
    if (this.unattributed.length === 0)
      this.unattributed = this.sources.filter((file) => !runs.some((run) => run.has(file)));
  }

  /** A route counts as changed unless it is known not to be. */
  affects(route: string): boolean {
    const run = this.routes.get(route);
    if (run === undefined || this.unattributed.length > 0) return true;
    return [...run].some(([file, functions]) => {
      const changed = this.files.get(file) ?? [];
      return changed.length === 0 || changed.some((name) => functions.has(name));
    });
  }
}
