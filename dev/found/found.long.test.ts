import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { FOUND, foundBugs } from './testing/bugs.ts';

/** Returns the executable of a Node version. */
function nodeOf(version: number | undefined): string {
  if (version === undefined) return process.execPath;
  const script = `import('./.ci/node-version.mjs').then(({ nodeOf }) => console.log(nodeOf('${version}')))`;
  return execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' }).trim();
}

describe.each(foundBugs())('$folder', { timeout: 600_000 }, (bug) => {
  const cwd = resolve('build/found', bug.folder);
  let node = '';

  beforeAll(() => {
    rmSync(cwd, { recursive: true, force: true });
    cpSync(join(FOUND, bug.folder), cwd, { recursive: true });
    execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, stdio: 'pipe' });
    node = nodeOf(bug.node);
  }, 600_000);

  it('has a bug that Lockstep finds', () => {
    const options = ['--seeds', bug.seeds, '--until-failure', '--no-shrink', '--jobs', '1', '--json'];
    const command = [resolve('cli/launch.mjs'), 'sim', '--system', './system.ts', ...options];
    const { status, stdout } = spawnSync(node, command, { cwd, encoding: 'utf8' });
    expect(JSON.parse(stdout)).toMatchObject({ failures: [{ violation: { property: bug.property } }] });
    expect(status).toBe(1);
  });

  it.runIf(existsSync(join(FOUND, bug.folder, 'plain.mjs')))(
    'has a bug that reproduces without Lockstep',
    () => {
      const { status, stderr } = spawnSync(node, ['plain.mjs'], { cwd, encoding: 'utf8', timeout: 300_000 });
      expect(status, stderr).toBe(0);
    },
  );
});
