import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { FOUND, foundBugs } from './testing/bugs.ts';
import { installBug } from './testing/install-bug.ts';

describe.each(foundBugs())('$folder', { timeout: 600_000 }, (bug) => {
  let cwd = '';

  beforeAll(() => {
    cwd = installBug(bug, 'build/found');
  }, 600_000);

  it('has a bug that Lockstep finds', () => {
    const options = ['--seeds', bug.seeds, '--until-failure', '--no-shrink', '--jobs', '1', '--json'];
    const command = [resolve('cli/launch.mjs'), 'sim', '--system', './system.ts', ...options];
    const { status, stdout } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
    expect(JSON.parse(stdout)).toMatchObject({ failures: [{ violation: { property: bug.property } }] });
    expect(status).toBe(1);
  });

  it.runIf(existsSync(join(FOUND, bug.folder, 'plain.mjs')))(
    'has a bug that reproduces without Lockstep',
    () => {
      const { status, stderr } = spawnSync(process.execPath, ['plain.mjs'], {
        cwd,
        encoding: 'utf8',
        timeout: 300_000,
      });
      expect(status, stderr).toBe(0);
    },
  );
});
