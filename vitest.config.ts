import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig } from 'vitest/config';

/** Tests that start compilers or processes, or make many whole runs. `npm test` leaves them to the gate. */
const SLOW = [
  'cli/create-backend.test.ts',
  'cli/explain/examples.test.ts',
  'cli/documents/gate-script.test.ts',
  'cli/launch.test.ts',
  'cli/live/long-commands.test.ts',
  'cli/live/recording.test.ts',
  'cli/live/running-cluster.test.ts',
  'cli/documents/readme.test.ts',
  'cli/campaign/queue/queue-redis.test.ts',
  'cli/documents/shard-examples.test.ts',
  'cli/shrink/shrunk-run.test.ts',
  'cli/signals.test.ts',
  'cli/system/system.test.ts',
  'cli/replay/trace-file.test.ts',
  'cli/try/try-package.test.ts',
  'cli/upgrade/release.test.ts',
  'examples/*/*.test.ts',
  'gates/scenarios.test.ts',
  'gates/system/code-digest.test.ts',
  'gates/system/part-of-gate.test.ts',
  'live/member/operations.test.ts',
  'live/member/recover-member.test.ts',
  'live/member/simulated-members.test.ts',
  'live/member/start-member.test.ts',
  'programs/databases/payments.test.ts',
  'programs/databases/postgres.test.ts',
  'programs/databases/redis/redis.test.ts',
  'programs/deployment/migration.test.ts',
  'programs/ready-made/ready-made.test.ts',
  'programs/region/other-machines.test.ts',
  'released/*.test.ts',
  'rules/compiler.test.ts',
  'rules/determinism-rules.test.ts',
  'rules/project-rules.test.ts',
  'scenarios/balancer/haproxy.test.ts',
  'scenarios/findings/cluster-observer.test.ts',
  'scenarios/real-bugs/real-bugs.test.ts',
  'scenarios/regressions/counterexamples.test.ts',
  'scenarios/regressions/regressions.test.ts',
];

/**
 * Tests that install packages, need what takes long to install, run the benchmarks, or take so long that the gate would
 * come near its twenty minutes. They belong to the long gate.
 */
const LONG = [
  'cli/campaign/queue/queue-postgres.test.ts',
  'cli/campaign/queue/queue-processes.test.ts',
  'cli/campaign/shards/merge-shards.test.ts',
  'cli/documents/scripts.test.ts',
  'cli/explore/launched-search.test.ts',
  'cli/init/postgres-files.test.ts',
  'cli/launched.test.ts',
  'cli/live/haproxy.test.ts',
  'cli/live/recover-cluster.test.ts',
  'cli/run/run-page.test.ts',
  'cli/upgrade/projects.test.ts',
  'examples/counter/system.test.ts',
  'examples/job-queue/system.test.ts',
  'examples/key-value/kills.test.ts',
  'examples/key-value/recover.test.ts',
  'examples/key-value/simulated.test.ts',
  'examples/lock-service/system.test.ts',
  'examples/rename-column/right-order.test.ts',
  'found/found.test.ts',
  'gates/readme-gates.test.ts',
  'gates/system/system-gate.test.ts',
  'live/controller/power-loss.test.ts',
  'live/controller/reported-status.test.ts',
  'live/controller/simulated-cluster.test.ts',
  'live/machines/large-states.test.ts',
  'live/machines/streaming/simulated-streaming.test.ts',
  'live/member/large-commands.test.ts',
  'live/member/operated-members.test.ts',
  'programs/compatibility/compatibility.test.ts',
  'programs/databases/left-over.test.ts',
  'programs/databases/mariadb/mariadb.test.ts',
  'programs/deployment/mariadb-dialect.test.ts',
  'programs/sqlite/better-sqlite3.test.ts',
  'rules/ci-gate.test.ts',
  'scenarios/prepare.test.ts',
  'scenarios/properties/steps/known-bugs.test.ts',
];

const source = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const EXCLUDED = [...configDefaults.exclude, 'build/**', 'dist/**', 'reports/out/**'];

export default defineConfig({
  // What imports the package by its name, as the README's examples do, gets the sources as they are.
  resolve: {
    alias: [
      { find: /^lockstep$/, replacement: source('exports/index.ts') },
      { find: /^lockstep\/assert$/, replacement: source('exports/assert.ts') },
      { find: /^lockstep\/raft$/, replacement: source('exports/raft.ts') },
      { find: /^lockstep\/vitest$/, replacement: source('gates/index.ts') },
    ],
  },
  test: {
    // Wherever users keep their own tests: beside the README's example in the top folder, or in one of their own.
    projects: [
      {
        extends: true,
        test: { name: 'quick', include: ['**/*.test.ts'], exclude: [...EXCLUDED, ...SLOW, ...LONG] },
      },
      { extends: true, test: { name: 'slow', include: SLOW, exclude: [...EXCLUDED, ...LONG] } },
      { extends: true, test: { name: 'long', include: LONG, exclude: EXCLUDED } },
    ],
    pool: 'threads',
    maxWorkers: 2,
    // Modules keep nothing from one run to the next (the lint sees to it), so a worker loads them once for all of its files.
    isolate: false,
    // No test waits for real time, and this is for one that hangs: a machine may be slow, and tests of the gate start compilers
    // beside those that simulate.
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
