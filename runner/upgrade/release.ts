import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, renameSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, isAbsolute, join, posix } from 'node:path';
import { relativePath } from '../../reports/paths.ts';
import type { EarlierRelease } from '../../platform/programs/loadable-process.ts';
import type { OpenScriptView } from '../../platform/programs/script-view.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import { cacheFolder } from '../files/cache-folder.ts';
import { reasonOf } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { LOCK_FILES, manifestIn } from '../../reports/package-manager.ts';
import { installAndBuild } from './install.ts';
import { commitOf, contentsOf, extract, upgradeError } from './repository.ts';
import type { Commit } from './repository.ts';

/** The release that `--upgrade-from` names, and the host that fetches and builds it. */
export interface UpgradeFrom {
  readonly ref: string;
  readonly host: Pick<Host, 'environment' | 'progress'>;
}

/** The folder of the repository that is installed and built in a copy, and where its scripts run. */
interface Build {
  readonly project: string;
  readonly openView: OpenScriptView;
}

const DEPENDENCIES = ['dependencies', 'devDependencies', 'optionalDependencies', 'workspaces'];

/**
 * An earlier release of the user's project, from its git history. Its copies are kept in the user's cache,
 * outside the project.
 */
export class Release implements EarlierRelease {
  readonly ref: string;
  readonly commit: Commit;
  /** Whether at least one of the system's programs was found in the release. */
  hasProgram = false;
  private readonly host: UpgradeFrom['host'];
  /**
   * The paths of the release's copies, keyed by the folder that is installed and built in each. The key null
   * is a copy without a build.
   */
  private readonly copies = new Map<string | null, Promise<string>>();

  private constructor({ ref, host }: UpgradeFrom, commit: Commit) {
    this.ref = ref;
    this.host = host;
    this.commit = commit;
  }

  /** Resolves a release in the repository that contains `folder`. */
  static async of(from: UpgradeFrom, folder: string): Promise<Release> {
    return new Release(from, await commitOf(from.ref, folder, from.host.environment));
  }

  /** The revision as the user gave it, with its commit. */
  get name(): string {
    const { ref, commit } = this;
    return commit.id.startsWith(ref) ? commit.id.slice(0, 7) : `${ref} (${commit.id.slice(0, 7)})`;
  }

  async program(file: string, openView: OpenScriptView): Promise<string | null> {
    const path = this.pathOf(file);
    if (path === null) return null;
    const project = await this.projectOf(path);
    const found = join(await this.copy(project === null ? null : { project, openView }), path);
    try {
      // As with `node`, the file extension may be omitted.
      createRequire(found).resolve(found);
    } catch {
      return null;
    }
    this.hasProgram = true;
    return found;
  }

  async files(file: string): Promise<string | null> {
    const path = this.pathOf(file);
    const found = path === null ? null : join(await this.copy(null), path);
    return found !== null && existsSync(found) ? found : null;
  }

  /** The path in the repository; null for a file outside of it. */
  private pathOf(file: string): string | null {
    const path = relativePath(realpathSync(this.commit.top), realPathOf(file));
    return path.split('/')[0] === '..' || isAbsolute(path) ? null : path;
  }

  /**
   * Returns the folder to install for a file: the nearest one with a lock file, or else a package without
   * dependencies, or null.
   */
  private async projectOf(path: string): Promise<string | null> {
    const folders = path.split('/').map((_, at, parts) => posix.join(...parts.slice(0, -at - 1)));
    const has = (folder: string, name: string): boolean => this.commit.files.has(posix.join(folder, name));
    const locked = folders.find((folder) => [...LOCK_FILES.keys()].some((lock) => has(folder, lock)));
    if (locked !== undefined) return locked;
    const packages = folders.filter((folder) => has(folder, 'package.json'));
    const manifests = packages.map((folder) => posix.join(folder, 'package.json'));
    const contents = await contentsOf(this.commit, manifests, this.host.environment);
    const needy = contents.findIndex((content) => {
      const manifest = manifestIn(content);
      return DEPENDENCIES.some((kind) => Object.keys(manifest[kind] ?? {}).length > 0);
    });
    if (needy < 0) return packages[0] ?? null;
    throw upgradeError(
      `${this.ref} has no lock file for the dependencies in ${manifests[needy] ?? missing('manifest')}`,
      [
        `Without one of ${[...LOCK_FILES.keys()].join(', ')}, its dependency versions are unknown.`,
        'Name a later commit that has one, or install the release yourself and give program() both files.',
      ],
    );
  }

  private copy(build: Build | null): Promise<string> {
    return this.copies.getOrInsertComputed(build?.project ?? null, () => this.cached(build));
  }

  /**
   * Returns the cached copy of the release, creating it if necessary. A copy is renamed into place when it is
   * complete, so that concurrent commands never see a partial one.
   */
  private async cached(build: Build | null): Promise<string> {
    const { environment, progress } = this.host;
    const cache = cacheFolder('releases', environment);
    const part =
      build === null ? 'files' : createHash('sha256').update(build.project).digest('hex').slice(0, 8);
    const folder = join(cache, `${this.commit.id.slice(0, 16)}-${part}`);
    if (existsSync(folder)) return realpathSync(folder);
    let unfinished: string;
    try {
      mkdirSync(cache, { recursive: true });
      unfinished = mkdtempSync(`${folder}-unfinished-`);
    } catch (error) {
      throw upgradeError(`${cache} cannot be written: ${reasonOf(error)}`, [
        'Set XDG_CACHE_HOME to use another folder.',
      ]);
    }
    try {
      // A view keeps its own files beside the copy.
      const copy = join(unfinished, 'copy');
      mkdirSync(copy);
      await extract(this.commit, copy, environment);
      if (build !== null) {
        progress.warning(`installing ${this.ref} once, in ${folder}`);
        await installAndBuild(join(copy, build.project), {
          release: this.ref,
          env: environment,
          openView: () => build.openView(unfinished),
          remedy: `If its scripts change nothing that is real, you can check out ${this.name} in ${folder}, and install and build it there yourself. Lockstep then uses that folder as it is.`,
        });
      }
      renameSync(copy, folder);
    } catch (error) {
      if (!existsSync(folder)) throw error;
    } finally {
      rmSync(unfinished, { recursive: true, force: true });
    }
    return realpathSync(folder);
  }
}

/** Resolves the symbolic links in a path whose file need not exist. */
function realPathOf(file: string): string {
  return existsSync(file) ? realpathSync(file) : join(realPathOf(dirname(file)), basename(file));
}
