import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { tarballIn } from '../../.ci/tarball.mjs';
import { availablePorts } from '../../extensions/live/index.ts';
import { testManualCommands } from './testing/manual-commands.ts';
import { releasedProject, unpacked } from './testing/released-project.ts';
import {
  MEMBERS,
  SCENARIOS,
  SECRETS,
  SHARDS,
  TRACES,
  mergedResultIn,
  projectOf,
} from './testing/stored-files.ts';
import { linesOf } from './testing/stored-trace.ts';

const sandbox = releasedProject();
const { directory } = sandbox;
const env = Object.fromEntries(
  Object.entries({ ...process.env, ...SECRETS }).filter(
    ([name]) => !/^(?:VITEST|NODE_ENV$|TEST$)/.test(name),
  ),
);
const execute = (folder: string, program: string, ...argv: string[]) =>
  spawnSync(program, argv, { cwd: join(directory, folder), env, encoding: 'utf8', maxBuffer: 2 ** 28 });
const binary = (name: string): string => join(directory, 'node_modules/.bin', name);
const lockstep = (folder: string, ...argv: string[]) => execute(folder, binary('lockstep'), ...argv);

beforeAll(() => {
  writeFileSync(join(directory, 'package.json'), '{ "type": "module" }');
  const packages = [tarballIn(directory), 'pg@8', 'vitest@4', 'fast-check@4', 'tsx@4'];
  execFileSync('npm', ['install', '--no-audit', '--no-fund', ...packages], { cwd: directory });
}, 600_000);
afterAll(() => sandbox.remove());

describe('a stored file opens in the installed package:', () => {
  it.each(SCENARIOS)('%s', (file) => {
    const { stdout, stderr } = lockstep(
      '.',
      '--scenario',
      `./${file}`,
      '--seed',
      '1',
      '--no-shrink',
      '--json',
    );
    expect(JSON.parse(stdout), stderr).toHaveProperty('verdict');
  });

  it.each(TRACES)('%s', (name) => {
    const { verdict } = linesOf(sandbox, name).at(-1) as { verdict: string };
    const { stdout, stderr } = lockstep(
      projectOf(name),
      'replay',
      join(directory, unpacked(sandbox, name)),
      '--nearby',
      '1',
      '--json',
    );
    // The code that wrote the trace of chaos had a known bug.
    expect(JSON.parse(stdout), stderr).toMatchObject({
      verdict: name.includes('chaos') ? 'passed' : verdict,
    });
  });

  it.each(SHARDS)('%s', (folder, document) => {
    expect(JSON.parse(lockstep('.', 'merge', folder, '--json').stdout)).toMatchObject(
      mergedResultIn(document),
    );
  });

  it.each(MEMBERS)('$folder', async ({ folder, machine, keys }) => {
    const module = machine === 'plain' ? './store.ts' : './streaming-store.ts';
    const ports = await availablePorts([0, 0, 0]);
    const { stdout, stderr } = execute('.', binary('tsx'), 'read-members.mjs', folder, module, ports.join());
    const values = Array.from({ length: 15 }, (_, at) => (at < keys ? 'é'.repeat(at + 1) : null));
    expect(stdout.trim(), stderr).toBe(JSON.stringify([values, values, values]));
  });

  it.each(SCENARIOS.map(([file]) => file).filter((file) => file.includes('regressions/')))(
    'the test of %s',
    (file) => {
      const name = basename(file, '.yaml');
      const folder = [dirname(file), join(projectOf(file), 'lockstep/regressions')].find((each) =>
        existsSync(join(directory, each, `${name}.test.mjs`)),
      );
      const { status, stdout, stderr } =
        folder === undefined
          ? execute(projectOf(file), binary('vitest'), 'run', name)
          : execute(folder, process.execPath, '--test', `${name}.test.mjs`);
      expect(stripVTControlCharacters(stdout + stderr)).toContain(`VIOLATED  ${name.replace(/-\w+$/, '')}`);
      expect(status).toBe(1);
    },
  );
});

describe("the last release's manual works with the installed package:", () => {
  testManualCommands(lockstep);

  it.each([
    ['controllers', 'leader-online.test.ts', 1],
    ['programs/lock', 'lock.test.ts', 0],
    ['test-a-protocol', 'tickets.test.ts', 1],
    ['testing-reference', 'ring.test.ts', 1],
  ])('%s/%s', (folder, file, code) => {
    const { status, stdout, stderr } = execute(`manual/${folder}`, binary('vitest'), 'run', file);
    expect(stripVTControlCharacters(stdout + stderr)).toMatch(code === 0 ? '1 passed' : 'VIOLATED');
    expect(status).toBe(code);
  });
});
