import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { reportLoadStatus } from '../../../../platform/programs/load-status.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { inCacheFolder } from './cache-folder.ts';
import { SDK_OUTPUT, selectFiles } from './file-selection.ts';
import type { Selection } from './file-selection.ts';
import { withJumpCounter } from './jump-counter.ts';
import { linuxOverlay, shownPath, withOriginalNames } from './linux-overlay.ts';
import { withOverlaidPaths, writeOverlay } from './overlay.ts';
import { needingCgo } from './packages.ts';
import type { Target } from './packages.ts';
import { probePackages } from './probes.ts';
import type { ProbedFile, ProbedPackage } from './probes.ts';
import { Toolchain } from './toolchain.ts';
import type { Environment } from './toolchain.ts';

/** The time between two status lines of a build. */
const STATUS_MS = 10_000;

/** The build tag without which the assertions of Antithesis's SDK do nothing. */
const ASSERTIONS_TAG = 'enable_antithesis_sdk';

const NO_PROBES: ReadonlyMap<string, ProbedPackage> = new Map();

/** A Go program, compiled to WebAssembly. */
export interface GoBuild {
  readonly wasm: Uint8Array;
  /** The digest of the module. It does not depend on where the sources are. */
  readonly digest: string;
  /** The version of Go that has compiled it, such as `go1.27.3`. */
  readonly version: string;
  /** The paths of the program's packages outside the standard library, and of a package whose tests it runs. */
  readonly packages: ReadonlySet<string>;
  /** The files with probes, for each package that has some, by its number; or why the build has no probes. */
  readonly probed: readonly (readonly ProbedFile[])[] | ProgramError;
}

/**
 * Builds the package in a folder with the user's Go. `covered` has the import paths that get probes beside its module.
 * @throws {ProgramError}
 */
export async function buildGoPackage(
  folder: string,
  environment: Environment = process.env,
  covered: readonly string[] = [],
): Promise<GoBuild> {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new ProgramError(
      "there is no such folder: goProgram() takes the folder of a package main, such as './cmd/server'",
      { file: folder },
    );
  return buildTarget(toolchainIn(folder, environment), { kind: 'program', covered }, environment);
}

/**
 * The toolchain with which Lockstep builds from a folder.
 * @throws {ProgramError} if Go is missing or unsupported, or the folder is in no module
 */
export function toolchainIn(
  folder: string,
  environment: Environment,
  tags: readonly string[] = [],
  isForTests = false,
): Toolchain {
  return new Toolchain(realpathSync(folder), environment, [...tags, ASSERTIONS_TAG], isForTests);
}

/**
 * Builds a target. The module stays in the user's cache, and Go decides whether it is up to date. Nothing is written
 * into the project.
 * @throws {ProgramError}
 */
export async function buildTarget(go: Toolchain, target: Target, environment: Environment): Promise<GoBuild> {
  const selections = selectFiles(go, target);
  const tested = target.kind === 'tests' ? target.importPath : null;

  const scratch = inCacheFolder(environment, (cache) => mkdtempSync(join(cache, 'unfinished-')));
  const name = digestOf(tested === null ? go.folder : `${go.rootFile} ${tested}`);
  const cached = join(dirname(scratch), `${name}.wasm`);
  try {
    // Other threads and processes may be building the same package, so each works on a copy.
    const output = join(scratch, 'program.wasm');
    if (existsSync(cached)) copyFileSync(cached, output);
    /** Returns the compiler's errors, or null. */
    const attempt = async (probed: ReadonlyMap<string, ProbedPackage>): Promise<string | null> => {
      const overlay = linuxOverlay(go, selections, probed, target.kind);
      const args = [
        ...(tested === null ? ['build', '-v'] : ['test', '-c', '-vet=off']),
        ...['-overlay', writeOverlay(overlay, scratch), '-trimpath', '-buildvcs=false'],
        ...selections.flatMap(flagsOf),
        ...['-o', output, tested ?? '.'],
      ];
      const errors = await compile(go, args, tested ?? basename(go.folder));
      return errors && withOverlaidPaths(errors, overlay, (path) => shownPath(go, path));
    };
    const probes = target.kind === 'program' ? probePackages(go, selections, target.covered) : NO_PROBES;
    const withProbes = await attempt(probes);
    // Probes must neither break a build nor move the columns of its errors.
    const errors = withProbes !== null && probes.size > 0 ? await attempt(NO_PROBES) : withProbes;
    if (errors !== null) throw go.error(`\`go build\` fails:\n${explainFailure(go, errors, selections)}`);
    const linked = readFileSync(output);
    const wasm = tested === null ? linked : withJumpCounter(linked);
    renameSync(output, cached);
    const others = selections.flatMap(({ chosen }) => (chosen.Standard === true ? [] : chosen.ImportPath));
    const packages = new Set([...others, ...(tested === null ? [] : [tested, `${tested}_test`])]);
    const probed =
      withProbes === null
        ? [...probes.values()].map(({ files }) => files)
        : go.error(
            `its coverage cannot be measured, because it does not compile with probes:\n${withProbes}`,
          );
    return { wasm, digest: digestOf(wasm), version: go.version, packages, probed };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** A package with an assembly file may declare functions without a body, but the overlay leaves that file out. */
function flagsOf({ chosen: { ImportPath, Standard, SFiles }, isAssemblyOnly }: Selection): readonly string[] {
  const isIncomplete = Standard !== true && SFiles !== undefined && !isAssemblyOnly;
  return isIncomplete ? [`-gcflags=${ImportPath}=-complete=false`] : [];
}

/** Runs the compiler, and reports its progress. Returns its errors, or null if there are none. */
async function compile(go: Toolchain, args: readonly string[], name: string): Promise<string | null> {
  let [compiled, isSlow] = [0, false];
  const status = setInterval(() => {
    isSlow = true;
    // `go test` does not name the packages that it compiles.
    reportLoadStatus(
      `Building ${name} with Go${compiled === 0 ? '' : `: compiled ${compiled} packages so far`}`,
    );
  }, STATUS_MS);
  const errors = await go.build(args, () => (compiled += 1)).finally(() => clearInterval(status));
  if (isSlow && errors === null) reportLoadStatus(`Built ${name}`);
  return errors;
}

/** Adds the cause and the remedy to the compiler's errors, for each package that fails because of its assembly or cgo. */
function explainFailure(go: Toolchain, errors: string, selections: readonly Selection[]): string {
  const names = new Set(errors.split(/[\s:]+/));
  const causes = selections
    .filter(({ isAssemblyOnly, chosen }) => isAssemblyOnly && names.has(chosen.ImportPath))
    .map(
      ({ chosen }) =>
        `${chosen.ImportPath} has assembly, which cannot run in the simulation, and does not compile without it. ` +
        'If it has a build tag for pure Go, set that, as in GOFLAGS=-tags=purego. Otherwise replace the package.',
    );
  const withCgo = needingCgo(
    go,
    selections.map(({ chosen }) => chosen),
  )
    .filter(({ ImportPath }) => ImportPath !== SDK_OUTPUT.path)
    .map(
      ({ ImportPath, CgoFiles = [] }) =>
        `${ImportPath} uses cgo in ${CgoFiles.join(', ')}, and C code cannot run in the simulation. If the build ` +
        'needs that, use a package in pure Go, or add a fallback with `//go:build !cgo`.',
    );
  return [withOriginalNames(errors), ...causes, ...withCgo].join('\n');
}

function digestOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}
