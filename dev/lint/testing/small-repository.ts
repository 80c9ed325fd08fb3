import { execFileSync, spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

const root = new URL('../../..', import.meta.url).pathname;

const { references } = JSON.parse(
  readFileSync(join(root, 'dev/tsconfig/source.json'), 'utf8').replace(/^\/\/.*/, ''),
) as { references: { path: string }[] };

/** The folders that the type checker expects, apart from `.ci`, which is copied whole. */
const MODULES = references
  .map(({ path }) => join('dev/tsconfig', path))
  .filter((path) => path !== '.ci' && !path.endsWith('.json'));

/** The tooling files that are copied unchanged into the small repository. */
const TOOLING = [
  ...['.ci', '.gitignore', '.oxfmtrc.json', 'oxlint.config.js', 'package.json', 'package-lock.json'],
  ...['tsconfig.json', 'dev/tsconfig', 'dev/vitest', 'vitest.config.ts'],
  ...['dev/bundle/build-package.mjs', 'dev/bundle/build.mjs', 'dev/bundle/bundle.mjs', 'cli/launch.mjs'],
  ...[
    'reports/page/viewer-build.json',
    'cli/load-bundle.mjs',
    'cli/lockstep.mjs',
    'cli/source-stacks.mjs',
    'cli/supervise.mjs',
    'dev/bundle/as-script.mjs',
    'dev/bundle/coverage.mjs',
    'dev/bundle/mutate.mjs',
    'dev/bundle/code-lines.mjs',
    'dev/bundle/compacted.mjs',
    'dev/bundle/with-tabs.mjs',
    'dev/debugger/debug-session.mjs',
    'dev/debugger/debugged-systems.mjs',
    ...MODULES.map((module) => `${module}/tsconfig.json`),
  ],
];

/** The exit status and output of a process. */
export interface Outcome {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * A temporary copy of the project with all of its tooling but nearly empty modules, for tests of the tooling.
 */
export interface SmallRepository {
  readonly path: string;
  write(file: string, content: string): void;
  /** Runs a program in the repository, without a terminal or standard input. */
  run(program: string, ...args: string[]): Promise<Outcome>;
  remove(): void;
}

/** Creates a small repository in the system's temporary folder. The caller must remove it. */
export function createSmallRepository(): SmallRepository {
  const path = mkdtempSync(join(tmpdir(), 'small-repository-'));
  const write = (file: string, content: string): void => {
    mkdirSync(dirname(join(path, file)), { recursive: true });
    writeFileSync(join(path, file), content);
  };
  for (const file of TOOLING) cpSync(join(root, file), join(path, file), { recursive: true });
  // Only tests import this file, and without them the linter has no types for it.
  rmSync(join(path, 'dev/vitest/host.ts'));
  // The gate asks git for the files of the checkout.
  execFileSync('git', ['init', '--quiet'], { cwd: path });
  cpSync(join(root, 'dev/lint'), join(path, 'dev/lint'), {
    recursive: true,
    filter: (source) => !source.endsWith('.ts') && !source.endsWith('testing'),
  });
  symlinkSync(join(root, 'node_modules'), join(path, 'node_modules'));
  // Share the Node versions that the gate has installed, instead of installing them again.
  const versions = 'build/ci/node';
  for (const folder of [join(root, versions), dirname(join(path, versions))]) {
    mkdirSync(folder, { recursive: true });
  }
  symlinkSync(join(root, versions), join(path, versions));
  for (const module of MODULES)
    write(
      `${module}/index.ts`,
      `/** The ${module} of a small repository. */\nexport const module = '${module}';\n`,
    );
  for (const file of [
    '.ci/run-campaigns.ts',
    'runner/coverage/built-in-probes.ts',
    'cli/main.ts',
    'cli/extension-list.ts',
  ])
    write(file, 'export {};\n');
  write('examples/index.ts', '/** An example. */\nexport const example = 1;\n');
  write('reports/page/viewer/main.tsx', "document.title = 'viewer';\n");
  return {
    path,
    write,
    run: (program, ...args) => outcome(path, program, args),
    remove: () => rmSync(path, { recursive: true, force: true }),
  };
}

function outcome(cwd: string, program: string, args: readonly string[]): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
    child.on('error', reject);
    child.on('close', (status, signal) => resolve({ status, signal, stdout, stderr }));
  });
}
