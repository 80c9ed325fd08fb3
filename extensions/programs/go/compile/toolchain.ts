import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, symlinkSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { inCacheFolder } from './cache-folder.ts';
import { splitTestFlags } from './go-flags.ts';
import type { GoFlag } from './go-flags.ts';

/** The release of Go whose standard library the overlay fits, with any patch version. */
const RELEASE = '1.27';

/** The supported release, as messages name it. */
export const SUPPORTED_GO = `Go ${RELEASE}`;

const INSTALL_HINT = `Install ${SUPPORTED_GO} from https://go.dev/dl/, and put it on the PATH.`;

/** Environment variables by name. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** The user's `go` command, set up to build for WebAssembly from one folder. */
export class Toolchain {
  /** The folder in which `go` runs. */
  readonly folder: string;
  /** The file that decides the versions of modules: the workspace's `go.work`, or else the module's `go.mod`. */
  readonly rootFile: string;
  /** The value of `GOROOT`. */
  readonly root: string;
  /** The version that `GOTOOLCHAIN`, `go.mod` or else the PATH selects, such as `go1.27.3`. */
  readonly version: string;
  /** The variables with which `go` builds for the real machine again. */
  readonly nativePlatform: Environment;
  /** The flags for tests in `GOFLAGS`, if the toolchain is for tests. None of its commands gets them. */
  readonly testFlags: readonly GoFlag[];
  /** The value of `GOMODCACHE`. */
  private readonly moduleCache: string;
  private readonly environment: Environment;
  private readonly executable: string = 'go';

  /**
   * `tags` are build tags in addition to those of `GOFLAGS`.
   * @throws {ProgramError} if Go is missing or unsupported, or the folder is in no module
   */
  constructor(folder: string, environment: Environment, tags: readonly string[] = [], isForTests = false) {
    this.folder = folder;
    const { GOOS, GOARCH, CGO_ENABLED } = environment;
    this.nativePlatform = { GOOS, GOARCH, CGO_ENABLED };
    this.environment = { ...environment, PWD: folder, GOOS: 'js', GOARCH: 'wasm', CGO_ENABLED: '0' };
    const [version = '', root = '', moduleFile = '', moduleCache = '', workFile = '', flags = ''] = this.run([
      ...['env', '-json=false'],
      ...['GOVERSION', 'GOROOT', 'GOMOD', 'GOMODCACHE', 'GOWORK', 'GOFLAGS'],
    ]).split(/\r?\n/);
    const { forTests, others } = isForTests ? splitTestFlags(flags) : { forTests: [], others: flags };
    this.testFlags = forTests;
    this.environment = { ...this.environment, GOFLAGS: tags.reduce(withTag, others) };
    const hasWorkspace = workFile !== '' && workFile !== 'off';
    this.rootFile = hasWorkspace ? workFile : moduleFile;
    this.root = root;
    this.moduleCache = moduleCache;
    const [exact = '', release = ''] = /^go(\d+\.\d+)[.\w]*/.exec(version) ?? [];
    this.version = exact;
    if (release !== RELEASE)
      throw this.error(
        `Lockstep needs ${SUPPORTED_GO}, because it patches the standard library, and this is ` +
          `${version || 'an unknown version'}. ${INSTALL_HINT}`,
      );
    if (!hasWorkspace && !moduleFile.endsWith('go.mod'))
      throw this.error(
        'this folder is in no Go module. Use a folder that has a go.mod, or create one with `go mod init`.',
      );
    // Go allows no overlay in its module cache, where it keeps the toolchains that it downloads.
    if (this.isInModuleCache(root)) {
      const link = inCacheFolder(environment, (cache) => linkTo(root, cache));
      this.executable = join(link, 'bin', 'go');
      this.environment = { ...this.environment, GOROOT: link, GOTOOLCHAIN: 'local' };
      this.root = link;
    }
  }

  /** Whether a path is in the module cache, whose files an overlay must not replace. */
  isInModuleCache(path: string): boolean {
    const inside = relative(this.moduleCache, path);
    return !inside.startsWith('..') && !isAbsolute(inside);
  }

  /**
   * Runs `go` in the package's folder, and returns its output.
   * @throws {ProgramError} if it fails
   */
  run(args: readonly string[], environment: Environment = {}): string {
    const { error, status, signal, stdout, stderr } = spawnSync(this.executable, args, {
      cwd: this.folder,
      env: { ...this.environment, ...environment },
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (error !== undefined) {
      const isMissing = 'code' in error && error.code === 'ENOENT';
      const cause = isMissing ? 'there is no `go` on the PATH' : `it cannot be started: ${error.message}`;
      throw this.error(`Lockstep needs Go for this, and ${cause}. ${INSTALL_HINT}`);
    }
    if (status !== 0) throw this.error(`\`go ${args[0]}\` fails:\n${stderr.trim() || (signal ?? status)}`);
    return stdout;
  }

  /**
   * Runs a command that compiles, and calls `onCompile` for each package that `build -v` names. Returns the compiler's
   * errors, or null if there are none.
   */
  async build(
    args: readonly string[],
    onCompile: () => void,
    environment: Environment = {},
  ): Promise<string | null> {
    const child = spawn(this.executable, args, {
      cwd: this.folder,
      env: { ...this.environment, ...environment },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const errors: string[] = [];
    createInterface(child.stderr).on('line', (line) =>
      /^[\w./~-]+$/.test(line) ? onCompile() : errors.push(line),
    );
    const [status, signal] = (await once(child, 'close')) as [number | null, string | null];
    return status === 0 ? null : errors.join('\n') || String(signal ?? status);
  }

  /** An error about the package. */
  error(message: string): ProgramError {
    return new ProgramError(message, { file: this.folder });
  }
}

/** Returns a link in `cache` that leads to a folder. */
function linkTo(folder: string, cache: string): string {
  const link = join(cache, `root-${createHash('sha256').update(folder).digest('hex').slice(0, 16)}`);
  try {
    // Windows lets every user create a junction, and other systems ignore the type.
    symlinkSync(folder, link, 'junction');
  } catch (error) {
    if (!existsSync(link)) throw error;
  }
  return link;
}

/** Adds a build tag to a value of `GOFLAGS`, in which only the last `-tags` counts. */
export function withTag(flags: string, tag: string): string {
  const [, tags = ''] = [...flags.matchAll(/(?:^|\s)--?tags=(\S*)/g)].at(-1) ?? [];
  return `${flags} -tags=${tags === '' ? '' : `${tags},`}${tag}`.trim();
}
