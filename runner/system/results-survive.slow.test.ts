import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { writeTree } from '../../platform/testing/temporary-project.ts';
import { createBackend } from '../create-backend.ts';

/** Runs the command on a system with one program. `parts` are more options of the system. */
async function command(files: Record<string, string>, parts: string, ...argv: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeTree(sandbox.directory, {
    ...files,
    'system.mjs': `import { always, defineSystem, program } from 'lockstep';
      export default defineSystem({ nodes: { app: program('./app.mjs', { restart: '1s' }) }, faults: [], duration: 1e7, ${parts} });`,
  });
  const code = await sandbox.run(
    createBackend(sandbox.host()),
    '--system',
    './system.mjs',
    '--no-shrink',
    ...argv,
  );
  return { code, output: sandbox.stdout };
}

const IDLE = { 'app.mjs': 'setInterval(() => {}, 1000);' };
const FALSE = "properties: [always('it is early', (world) => world.now < 2e6)]";

it.each([
  ['--seed', '1'],
  ['--seeds', '1..2'],
])('with %s, a vacuous verdict has each distinct error of a program', async (...seeds) => {
  const app = `import fs from 'node:fs';
    fs.appendFileSync('starts', '.');
    const error = new Error(fs.readFileSync('starts').length === 2 ? 'a nil map' : 'disk full');
    setTimeout(() => { throw error; }, 2000);`;
  const { output } = await command({ 'app.mjs': app }, '', ...seeds);
  expect(output).toMatch(/^VACUOUS[^]*disk full[^]*a nil map/);
});

// A file in the place of a folder fails like a full disk.
it.each([
  ['the files of a failure', 'reports/out/system-1', []],
  ['the files of a failure', 'reports/out/system-1', ['--json']],
  ["the campaign's page", 'reports/out/system-1..2.html/file', ['--report']],
])('a campaign that cannot write %s to %s still prints its failure (%j)', async (_what, path, options) => {
  const { code, output } = await command(
    { ...IDLE, [path]: '' },
    FALSE,
    '--seeds',
    '1..2',
    '--jobs',
    '1',
    ...options,
  );
  expect(code).toBe(2);
  expect(output).toMatch(/it-is-early +(?:was )?violated in/);
});

it("a property of the user's own may have an id that looks like an objective's", async () => {
  const parts = FALSE.replace('it is early', 'objective measure of time');
  const { code, output } = await command(
    IDLE,
    parts,
    '--seeds',
    '1..1',
    '--properties',
    'objective-measure-of-time',
    '--json',
  );
  expect(code).toBe(1);
  expect(JSON.parse(output)).toMatchObject({
    properties: expect.arrayContaining([
      expect.objectContaining({ id: 'objective-measure-of-time', status: 'violated' }),
    ]) as unknown,
  });
});
