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

  it('controllers of 0.4.0 are exempt from the rules that they do not keep', async () => {
    expect(await lockstep('--upgrade-from', RELEASE_0_4, '--seeds', '1..4')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED[^]*exempt on or under a controller of 0\.4\.0/m);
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
