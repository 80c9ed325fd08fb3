import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { relativePath } from '../../../../../reports/paths.ts';
import { buildTarget, toolchainIn } from '../../../go/compile/build.ts';
import type { GoBuild } from '../../../go/compile/build.ts';
import type { Toolchain } from '../../../go/compile/toolchain.ts';
import { compileNatively } from '../../../go/tests/native-tests.ts';
import { listTestPackages } from '../../../go/tests/test-packages.ts';
import type { TestPackage } from '../../../go/tests/test-packages.ts';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { testVerdict } from '../../../go/test-reports/test-verdict.ts';
import type { PackageResult } from '../../../go/test-reports/test-results.ts';
import { otherGoNote } from '../../../../../reports/index.ts';
import { CommandError } from '../../../../../runner/host/command-error.ts';
import type { Host } from '../../../../../runner/host/host.ts';
import { interruptible } from '../../../../../runner/host/interrupt.ts';
import { CommandBudget } from './seed-budget.ts';
import { startTestPool } from './test-job.ts';
import { testPackage } from './test-package.ts';
import type { GoTestRequest } from './test-request.ts';
import { uncompiledResults } from './uncompiled-tests.ts';

/** The number of seeds in which a failure of another version of Go is searched. */
const NEARBY_SEEDS = 200;

/** The user's Go, and the packages that a request names. */
export interface OpenedModule {
  readonly go: Toolchain;
  readonly packages: readonly TestPackage[];
}

/**
 * Builds and runs the tests of Go packages, one package after the other. Each gets an equal share of the time or budget that is
 * left. `onPackage` receives each result as soon as it is known, and the results so far before an error.
 *
 * @throws {CommandError} as {@link testPackage} does
 */
export async function runGoTests(
  given: GoTestRequest,
  { go, packages }: OpenedModule,
  host: Host,
  onPackage: (result: PackageResult) => void,
): Promise<void> {
  const began = host.clock();
  const request = withSeedsFor(go.version, given, host);
  const budget = request.hasBudget ? new CommandBudget() : null;
  await interruptible(host, async (interrupt) => {
    const pool = await startTestPool(request.jobs ?? host.processors, host, interrupt);
    const resultOf = async (each: TestPackage, packagesLeft: number): Promise<PackageResult> => {
      const start = host.clock();
      const { importPath } = each;
      const requested = { request, testPackage: each, target: targetOf(go, each), host, interrupt };
      const nativeErrors = each.hasUncompiledFiles ? await compileNatively(go, importPath) : null;
      const build = nativeErrors ?? (each.hasTests ? await buildTests(go, importPath, host) : null);
      await interrupt.yieldNow({ now: 0, events: 0 });
      if (typeof build === 'string')
        return { kind: 'not-built', importPath, errors: build, realMs: host.clock() - start };
      if (build === null && each.nativeTests.length === 0)
        return { kind: 'no-test-files', importPath, realMs: 0 };
      if (build === null) {
        const tests = await uncompiledResults(requested, []);
        return { kind: 'tested', importPath, tests, realMs: host.clock() - start };
      }
      const forMs =
        request.forMs === null ? null : Math.max(1, request.forMs - (host.clock() - began)) / packagesLeft;
      const limits = { forMs, budget: budget?.shareOfNext(packagesLeft) ?? null };
      const tests = await testPackage({ ...requested, build, pool }, limits, (soFar) => {
        onPackage({
          kind: 'tested',
          importPath,
          tests: soFar,
          isCutShort: true,
          realMs: host.clock() - start,
        });
      });
      return { kind: 'tested', importPath, tests, realMs: host.clock() - start };
    };
    try {
      for (const [at, each] of packages.entries()) {
        const result = await resultOf(each, packages.slice(at).filter(({ hasTests }) => hasTests).length);
        onPackage(result);
        if (request.failsFast && testVerdict([result]).outcome === 'violated') break;
      }
    } finally {
      await pool.close();
    }
  });
}

/** With another Go, the seed of a failure gives another run, whose pass would prove nothing. So more seeds take its place. */
function withSeedsFor(current: string, request: GoTestRequest, host: Host): GoTestRequest {
  const { failedWith: recorded, seeds } = request;
  if (recorded === null || recorded === current || !('only' in seeds)) return request;
  host.progress.notes([
    `${otherGoNote({ recorded, current })} Searching the seeds 1..${NEARBY_SEEDS} for it.`,
  ]);
  return { ...request, seeds: { from: 1, to: NEARBY_SEEDS } };
}

/**
 * Finds Go and the packages of a request.
 *
 * @throws {CommandError} of kind `system` if Go, the module or a package is missing
 */
export function openModule({ folder, tags, patterns }: GoTestRequest, host: Host): OpenedModule {
  const path = resolve(host.directory, folder);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new CommandError('usage', `-C takes a folder, and there is none at '${folder}'`);
  try {
    const go = toolchainIn(path, host.environment, tags, true);
    return { go, packages: listTestPackages(go, patterns) };
  } catch (error) {
    throw error instanceof ProgramError ? new CommandError('system', error.message) : error;
  }
}

/** Returns the build, with its module in shared memory, or else the compiler's errors. */
async function buildTests(go: Toolchain, importPath: string, host: Host): Promise<GoBuild | string> {
  try {
    const build = await buildTarget(go, { kind: 'tests', importPath }, host.environment);
    const wasm = new Uint8Array(new SharedArrayBuffer(build.wasm.length));
    wasm.set(build.wasm);
    return { ...build, wasm };
  } catch (error) {
    if (error instanceof ProgramError) return error.message;
    throw error;
  }
}

/** A package below the folder in which `go` runs is named by its path, and any other by its import path. */
function targetOf(go: Toolchain, { folder, importPath }: TestPackage): string {
  const path = relativePath(go.folder, folder);
  if (path.startsWith('..')) return importPath;
  return path === '' ? '.' : `./${path}`;
}
