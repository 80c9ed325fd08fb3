import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig } from 'vitest/config';
import type { TestProjectInlineConfiguration } from 'vitest/config';

/**
 * Test files that take more than about a second, or need PostgreSQL, Redis, HAProxy or a C compiler. The gate
 * runs them.
 */
const SLOW = '**/*.slow.test.ts';

/** Test files that take minutes, install packages, or need Chromium or MariaDB. The long jobs run them. */
const LONG = '**/*.long.test.ts';

const source = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

function project(
  name: string,
  include: string,
  exclude: readonly string[] = [],
): TestProjectInlineConfiguration {
  return {
    // Resolve the package's own name to the current sources, because the README's examples import it by name.
    resolve: {
      alias: [
        { find: /^lockstep$/, replacement: source('exports/index.ts') },
        { find: /^lockstep\/assert$/, replacement: source('exports/assert.ts') },
        { find: /^lockstep\/controllers$/, replacement: source('exports/controllers.ts') },
        { find: /^lockstep\/raft$/, replacement: source('exports/raft.ts') },
        { find: /^lockstep\/vitest$/, replacement: source('gates/index.ts') },
      ],
    },
    test: {
      name,
      include: [include],
      exclude: [...configDefaults.exclude, 'build/**', 'dist/**', 'reports/out/**', ...exclude],
      pool: 'threads',
      // Lint rules ensure that modules keep no state between runs, so a worker can load them once for all of
      // its files.
      isolate: false,
      // Transforming the sources is most of the start-up time. Later runs and other shards reuse the result.
      experimental: { fsModuleCache: true },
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
    // By default, vitest leaves one core idle. This is set here because a project's setting would override
    // `--maxWorkers`.
    maxWorkers: availableParallelism(),
  },
});
