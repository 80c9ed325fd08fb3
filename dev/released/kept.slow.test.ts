import { spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { releasedProject } from './testing/released-project.ts';

/** The second one is violated only if a crash loses the changes that were not synced, and the third only with its `diskModel`. */
const PROPERTIES = [
  'no-two-customers-have-the-same-ticket',
  'no-entry-is-lost',
  'no-line-is-lost',
  'one-vote-per-term',
  'no-number-is-given-twice',
];

it('each test that --keep wrote, and a gate that draws its plans, finds its bug', () => {
  const sandbox = releasedProject();
  onTestFinished(() => sandbox.remove());
  const cwd = sandbox.directory;
  symlinkSync(inRepository('node_modules'), join(cwd, 'node_modules'));
  // This environment resolves `lockstep` to today's sources.
  const test = {
    pool: 'threads',
    // One worker loads the sources once for all files.
    isolate: false,
    maxWorkers: 1,
    experimental: { viteModuleRunner: false, nodeLoader: false },
    environment: inRepository('dev/vitest/environment.mjs'),
  };
  writeFileSync(join(cwd, 'vitest.config.mjs'), `export default ${JSON.stringify({ test })};`);
  const files = [...PROPERTIES, 'drawn-plan'];
  const command = [inRepository('node_modules/vitest/vitest.mjs'), 'run', '--no-cache', ...files];
  const { status, stderr } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
  for (const property of PROPERTIES) expect(stderr).toContain(`VIOLATED  ${property}`);
  expect(stripVTControlCharacters(stderr)).toMatch(/under drawn crashes\n.*VIOLATED {2}no-two-customers/);
  expect(status).toBe(1);
});
