import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const LAST_RELEASE = '63c6cb2c';
const RELEASE_0_4 = 'de7332eb';

/** A shallow clone lacks it. */
const hasLastRelease =
  spawnSync('git', ['cat-file', '-e', LAST_RELEASE], { cwd: import.meta.dirname }).status === 0;

describe.skipIf(!hasLastRelease)('--upgrade-from for the built-in cluster', () => {
  const sandbox = new Sandbox();
  sandbox.environment = { ...process.env, XDG_CACHE_HOME: join(sandbox.directory, 'cache') };
  afterAll(() => sandbox.remove());
  const lockstep = (...argv: string[]) => sandbox.run(createBackend(sandbox.host()), ...argv);

  it('default seeds upgrade the controllers of the last release', async () => {
    expect(await lockstep('--upgrade-from', LAST_RELEASE, '--seeds', '1..4')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED/m);
  });

  it('refuses a commit before 0.5.0', async () => {
    expect(await lockstep('--upgrade-from', RELEASE_0_4)).toBe(2);
    expect(sandbox.stderr).toContain('Name 0.5.0 or a later commit.');
  });

  it('a trace remembers the commit', async () => {
    await lockstep(
      '--upgrade-from',
      LAST_RELEASE,
      '--scenario',
      'leader-failover',
      '--seed',
      '1',
      '--duration',
      '20s',
      '--trace',
    );
    expect(await lockstep('replay', 'reports/out/leader-failover-1/trace.jsonl')).toBe(0);
    expect(sandbox.stdout).toContain('every event matches the trace');
  });

  it('refuses a scenario of plain Raft members', async () => {
    expect(await lockstep('--upgrade-from', LAST_RELEASE, '--scenario', 'swarm')).toBe(2);
    expect(sandbox.stderr).toContain('--upgrade-from needs controllers');
  });
});
