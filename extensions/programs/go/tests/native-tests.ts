import { readFileSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { listPackages } from '../compile/packages.ts';
import type { GoPackage } from '../compile/packages.ts';
import type { Toolchain } from '../compile/toolchain.ts';

/** A package as the user's own `go test` sees it. */
export interface NativePackage {
  readonly listed: GoPackage;
  /** The tests, fuzz tests and examples that it would run. */
  readonly tests: readonly string[];
}

/** Lists the packages that patterns name on the real machine, by import path. It compiles nothing. */
export function listNativePackages(
  go: Toolchain,
  patterns: readonly string[],
): ReadonlyMap<string, NativePackage> {
  const all = listPackages(go, go.nativePlatform, ['-test', ...patterns]);
  // For each package with tests, Go generates a command whose only file is in its cache.
  const mainFileOf = ({ Name, GoFiles: [file = ''] = [] }: GoPackage): string | null =>
    Name === 'main' && (isAbsolute(file) || file === '_testmain.go') ? file : null;
  const mainFiles = new Map(all.map((each) => [each.ImportPath, mainFileOf(each)]));
  return new Map(
    all
      .filter((each) => each.ForTest === undefined && mainFileOf(each) === null)
      .map((listed) => {
        const file = mainFiles.get(`${listed.ImportPath}.test`) ?? '';
        return [
          listed.ImportPath,
          { listed, tests: isAbsolute(file) ? testsIn(readFileSync(file, 'utf8')) : [] },
        ];
      }),
  );
}

/** The names in the tables of a generated `_testmain.go`, without the benchmarks. */
function testsIn(source: string): readonly string[] {
  const entries = source.matchAll(/^\t\{"((?:Test|Fuzz|Example)[^"]*)", _x?test\./gm);
  return Array.from(entries, ([, name = '']) => name);
}

/** Compiles a package and its tests for the real machine. Returns the compiler's errors, or null. */
export function compileNatively(go: Toolchain, importPath: string): Promise<string | null> {
  return go.build(['list', '-export', '-test', importPath], () => undefined, go.nativePlatform);
}
