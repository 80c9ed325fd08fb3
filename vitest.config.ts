import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { configDefaults, defineConfig } from 'vitest/config';
import type { TestProjectInlineConfiguration } from 'vitest/config';

/**
 * Test files that take more than about a second, or need PostgreSQL, Redis, HAProxy or a C compiler. The gate
 * runs them.
 */
const SLOW = '**/*.slow.test.ts';

/** Test files that take minutes, install packages, or need Chromium or MongoDB. The long jobs run them. */
const LONG = '**/*.long.test.ts';

/** The V8 flags of the worker threads. A thread takes no flags of its own, so they are set for the process. */
const V8_FLAGS = [
  // The simulator allocates many short-lived objects.
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  // Each major collection marks all loaded modules, and discards compiled code that the next test needs again.
  '--initial-old-space-size=512',
  '--no-flush-bytecode',
  // Every core already has a worker.
  '--no-parallel-scavenge',
];
for (const flag of V8_FLAGS) setFlagsFromString(flag);

function project(
  name: string,
  include: string,
  exclude: readonly string[] = [],
): TestProjectInlineConfiguration {
  return {
    test: {
      name,
      include: [include],
      exclude: [
        ...configDefaults.exclude,
        'build/**',
        'dist/**',
        'reports/out/**',
        'dev/released/*/project/**',
        ...exclude,
      ],
      // The output of the command must be the same on GitHub, where it would print annotations, and on
      // Windows, where it would print commands for PowerShell.
      env: {
        GITHUB_ACTIONS: '',
        SHELL: process.env['SHELL'] ?? '/bin/sh',
      },
      pool: 'threads',
      // Lint rules ensure that modules keep no state between runs, so a worker can load them once for all of
      // its files.
      isolate: false,
      // Node imports the modules itself, which is faster than Vite's module runner. `vi.mock` is not available.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      environment: './dev/vitest/environment.mjs',
      // The tests of lint rules share one linter process if they run concurrently.
      maxConcurrency: 200,
      // The timeouts only catch tests that hang. They are generous, because the machine may be slow or busy.
      testTimeout: include === LONG ? 600_000 : 120_000,
      hookTimeout: 120_000,
    },
  };
}

export default defineConfig({
  test: {
    projects: [project('quick', '**/*.test.ts', [SLOW, LONG]), project('slow', SLOW), project('long', LONG)],
    // The default reporter prints a line for each of a thousand files. This one prints failures and the totals.
    reporters: ['minimal'],
    // By default, vitest leaves one core idle. This is set here because a project's setting would override
    // `--maxWorkers`.
    maxWorkers: availableParallelism(),
  },
});
