import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('refuses a version of Node below that of `engines`', () => {
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as { engines: { node: string } };
  const oldest = Number.parseInt(engines.node.replace('>=', ''));
  const older = `${oldest - 1}.9.0`;
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${older}' })`;

  const { status, stderr } = spawnSync(
    process.execPath,
    ['--import', pretend, 'cli/lockstep.mjs', '--version'],
    {
      encoding: 'utf8',
    },
  );

  expect({ status, stderr }).toEqual({
    status: 2,
    stderr: `Lockstep needs Node ${oldest} or newer, and this is Node ${older}.\n`,
  });
});
