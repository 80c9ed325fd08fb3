import { spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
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

/** Resolves `lockstep` to today's sources, and `fast-check` to the version with which the tests were written. */
const ENVIRONMENT = `import { registerHooks } from 'node:module';
registerHooks({ resolve: (name, context, next) => next(name === 'fast-check' ? 'fast-check4' : name, context) });
export { default } from '${pathToFileURL(inRepository('dev/vitest/environment.mjs')).href}';`;

it('each test that --keep wrote, and a gate that draws its plans, finds its bug', () => {
  const sandbox = releasedProject();
  onTestFinished(() => sandbox.remove());
  const cwd = sandbox.directory;
  symlinkSync(inRepository('node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'environment.mjs'), ENVIRONMENT);
  const test = {
    pool: 'threads',
    // One worker loads the sources once for all files.
    isolate: false,
    maxWorkers: 1,
    experimental: { viteModuleRunner: false, nodeLoader: false },
    environment: './environment.mjs',
  };
  writeFileSync(join(cwd, 'vitest.config.mjs'), `export default ${JSON.stringify({ test })};`);
  const files = [...PROPERTIES, 'drawn-plan'];
  const command = [inRepository('node_modules/vitest/vitest.mjs'), 'run', '--no-cache', ...files];
  const { status, stderr } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
  for (const property of PROPERTIES) expect(stderr).toContain(`VIOLATED  ${property}`);
  expect(stripVTControlCharacters(stderr)).toMatch(/under drawn crashes\n.*VIOLATED {2}no-two-customers/);
  expect(status).toBe(1);
});
