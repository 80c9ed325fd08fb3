import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import { manifestAt } from '../../reports/package-manager.ts';

/** A test runner that Lockstep has a `gate` for. */
export type TestRunner = 'vitest' | 'jest' | 'node-test';

/** How a project's tests are written, so that a new test file is found and understood by the same runner. */
export interface TestConvention {
  readonly runner: TestRunner;
  /** The folder of the new file, as a path from the project's root. */
  readonly folder: string;
  /** The end of the file's name, such as `.spec.ts`. */
  readonly suffix: string;
  /** Whether the file loads modules with `require`. */
  readonly isCommonJs: boolean;
}

const TEST_SUFFIX = /\.(test|spec)\.[cm]?[jt]sx?$/;

/** Folders that hold installed or generated files. */
const GENERATED = new Set(['node_modules', 'dist', 'build', 'out', 'coverage']);

/** Tests are looked for at most this many folders below the project's root. */
const MAX_DEPTH = 5;

const LOCKSTEP_IMPORT = /['"]lockstep\/(vitest|jest|node-test)['"]/;

/** An existing test file. */
interface TestFile {
  readonly path: string;
  readonly text: string;
}

/**
 * Finds the convention of a project's tests. A runner's configuration may restrict its files in many ways, so the new file imitates an
 * existing one: a gate if there is one, and otherwise the test that is closest to the root. A project without tests gets `fallbackFolder`.
 */
export function testConventionOf(root: string, fallbackFolder: string): TestConvention {
  const manifest = manifestAt(root);
  const tests = testFilesIn(root).map((path) => ({ path, text: readFileSync(joinPath(root, path), 'utf8') }));
  const gate = tests.find(({ text }) => LOCKSTEP_IMPORT.test(text));
  const runner =
    (LOCKSTEP_IMPORT.exec(gate?.text ?? '')?.[1] as TestRunner | undefined) ?? runnerOf(manifest);
  const model = gate ?? tests.find((test) => belongsTo(runner, test));
  if (model !== undefined) {
    const isCommonJs = /\brequire\(/.test(model.text) && !/^import\s/m.test(model.text);
    return {
      runner,
      folder: dirname(model.path),
      suffix: TEST_SUFFIX.exec(model.path)?.[0] ?? '',
      isCommonJs,
    };
  }
  // Jest runs ES modules only behind a flag, and by default does not look for the endings .cjs and .mjs before version 30.
  const type: unknown = manifest['type'];
  return runner === 'jest'
    ? { runner, folder: fallbackFolder, suffix: '.test.js', isCommonJs: type !== 'module' }
    : { runner, folder: fallbackFolder, suffix: '.test.mjs', isCommonJs: false };
}

/** The runner that the `test` script starts, or else one that the project depends on. `node:test` needs no installation. */
function runnerOf(manifest: ReturnType<typeof manifestAt>): TestRunner {
  const script: unknown = manifest['scripts']?.['test'];
  const command = typeof script === 'string' ? script : '';
  if (/\s--test\b/.test(command)) return 'node-test';
  const installed = { ...manifest['dependencies'], ...manifest['devDependencies'] };
  const runners = ['vitest', 'jest'] as const;
  return (
    runners.find((name) => command.includes(name)) ?? runners.find((name) => name in installed) ?? 'node-test'
  );
}

/** Whether a runner runs this file. A project may also have tests for another one, such as Playwright or mocha. */
function belongsTo(runner: TestRunner, { text }: TestFile): boolean {
  const imported = /['"](node:test|vitest|@playwright\/test)['"]/.exec(text)?.[1];
  return runner === 'node-test' ? imported === 'node:test' : imported === undefined || imported === runner;
}

/** The test files of a project, those closest to its root first. Folders with a `package.json` are other projects. */
function testFilesIn(root: string): string[] {
  const files: string[] = [];
  let folders = ['.'];
  for (let depth = 0; depth <= MAX_DEPTH; depth += 1) {
    const entries = folders.flatMap((folder) => entriesOf(root, folder));
    files.push(
      ...entries.filter(({ path, isFile }) => isFile && TEST_SUFFIX.test(path)).map(({ path }) => path),
    );
    folders = entries
      .filter(({ path, isFolder }) => isFolder && !GENERATED.has(basename(path)))
      .map(({ path }) => path)
      .filter((path) => !existsSync(joinPath(root, path, 'package.json')));
  }
  return files;
}

/** The entries of a folder that are not hidden, sorted by name. A folder that cannot be read, such as a database's volume, has none. */
function entriesOf(root: string, folder: string): { path: string; isFile: boolean; isFolder: boolean }[] {
  try {
    return readdirSync(joinPath(root, folder), { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.'))
      .map((entry) => ({
        path: joinPath(folder, entry.name),
        isFile: entry.isFile(),
        isFolder: entry.isDirectory(),
      }))
      .sort((a, b) => (a.path < b.path ? -1 : 1));
  } catch {
    return [];
  }
}
