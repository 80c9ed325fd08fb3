import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs the database tests against conda-forge's servers, which are newer than Debian's. */
const TESTS = [
  'extensions/programs/databases/postgres/postgres.slow.test.ts',
  'extensions/programs/databases/redis/redis.slow.test.ts',
];

if (spawnSync('micromamba', ['--version']).error) {
  process.stdout.write('left out: micromamba, which installs them, is not on this machine\n');
} else {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'lockstep-servers-'));
  const folder = temporary.path;
  /** @param {string[]} args */
  const mamba = (...args) => execFileSync('micromamba', args, { stdio: 'inherit' });
  // If Lockstep runs as root, PostgreSQL runs as another user, which must be able to read this folder.
  chmodSync(folder, 0o755);
  mamba('create', '-y', '-q', '-p', folder, '-c', 'conda-forge', 'postgresql', 'valkey-server');
  mamba('run', '-p', folder, 'npx', 'vitest', 'run', '--project', 'slow', ...TESTS);
}
