import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { command } from '../../cli/command.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { releasedProject } from './testing/released-project.ts';

const sandbox = releasedProject();
sandbox.tickMs = 0.1;
afterAll(() => {
  sandbox.remove();
});

it('the exit code is 130 after Ctrl-C, and 5 for an internal error', async () => {
  const { onYield } = sandbox;
  sandbox.onYield = () => sandbox.pressCtrlC();
  expect(
    await sandbox.run(
      createBackend(sandbox.host()),
      '--seeds',
      '1..9',
      '--scenario',
      './raft.yaml',
      '--jobs',
      '1',
    ),
  ).toBe(130);
  sandbox.onYield = onYield;

  const host = {
    ...sandbox.host(),
    drawSeed: (): never => {
      throw new TypeError('not a function');
    },
  };
  expect(await command(['--scenario', './raft.yaml'], host, createBackend(host))).toBe(5);
});

it('the package has every entry point, and the command', () => {
  const { exports, bin } = JSON.parse(readFileSync(inRepository('package.json'), 'utf8')) as {
    readonly exports: Readonly<Record<string, unknown>>;
    readonly bin: object;
  };
  const modules = {
    '.': 'exports/index',
    './vitest': 'gates/index',
    './assert': 'exports/assert',
    './controllers': 'exports/controllers',
    './raft': 'exports/raft',
  };
  const commonJs: Record<string, string | undefined> = { '.': 'index', './assert': 'assert' };
  for (const [path, module] of Object.entries(modules)) {
    const [file, name] = [`./dist/${module}.js`, commonJs[path]];
    const require = {
      types: `./exports/commonjs/${name}.d.cts`,
      module: file,
      'module-sync': file,
      default: `./exports/commonjs/${name}.cjs`,
    };
    expect(exports[path]).toEqual({
      ...(name !== undefined && { require }),
      types: `./dist/${module}.d.ts`,
      default: file,
    });
  }
  expect(exports).toHaveProperty(['./package.json']);
  expect(bin).toHaveProperty('lockstep');
});
