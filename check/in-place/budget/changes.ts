import { execFileSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { CommandError } from '../../../runner/host/command-error.ts';

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;
/** Matches tests, documents and the settings of tools, which change a route only if it is seen to run them. */
const NO_PART_OF_SERVICE =
  /(?:^|\/)(?:(?:tests?|__tests__|spec|e2e)\/.*(?<!\.sql)|(?:.*[._-])?(?:test|spec)\.[cm]?[jt]sx?|(?:docs?|lockstep|\.github|\.vscode)\/.*|\.git\w+|LICENSE|.*\.(?:md|png|jpe?g|gif|svg|d\.ts))$/;

/**
 * Returns the paths from `directory` of the files that differ from the commit at which `HEAD` has left `ref`, including
 * those that are not committed. Files in the folder `out` are left out.
 *
 * @throws {CommandError} if Git does not know the commit
 */
export function changedFiles(ref: string, directory: string, out: string): readonly string[] {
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
    const paths = (lists.join('').match(/[^\0]+/g) ?? []).map((name) => relative(here, join(root, name)));
    return paths.filter((path) => !resolve(here, path).startsWith(join(resolve(here, out), '/')));
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    throw new CommandError('usage', `--since ${ref}: Git finds no common commit of it and HEAD`, {
      notes: [stderr?.trim() || message, 'In CI, fetch the history first, as with fetch-depth: 0.'],
    });
  }
}

/** Tells which routes run changed code. All of them may, if a change cannot be attributed to routes. */
export class Changes {
  /** The changed files that have made all routes count as changed. */
  unattributed: readonly string[];
  private readonly directory: string;
  private readonly files: ReadonlySet<string>;
  /** The changed source files of the service that no request has run so far. */
  private readonly unseen: Set<string>;
  /** Whether each route that has been observed runs a changed file. */
  private readonly routes = new Map<string, boolean>();

  /** `files` are paths from `directory`. A deleted source file has changed those that imported it. */
  constructor(files: readonly string[], directory: string) {
    const ofService = files.filter(
      (file) => !NO_PART_OF_SERVICE.test(file) || (/migrat/i.test(file) && SOURCE_FILE.test(file)),
    );
    this.directory = realpathSync(directory);
    this.files = new Set(files);
    this.unattributed = ofService.filter((file) => !SOURCE_FILE.test(file));
    this.unseen = new Set(ofService.filter((file) => existsSync(resolve(directory, file))));
  }

  /** Records the absolute paths of the source files that a request of a route has run. */
  observe(route: string, paths: readonly string[]): void {
    const changed = paths
      .map((path) => relative(this.directory, path))
      .filter((file) => this.files.has(file));
    for (const file of changed) this.unseen.delete(file);
    this.routes.set(route, changed.length > 0 || this.routes.get(route) === true);
  }

  /** Notes that the tests have run. A source file that no request has run, such as a migration, may affect any route. */
  conclude(): void {
    if (this.unattributed.length === 0) this.unattributed = [...this.unseen];
  }

  /** A route counts as changed unless it is known not to be. */
  affects(route: string): boolean {
    return this.unattributed.length > 0 || this.routes.get(route) !== false;
  }
}
