import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { command } from '../../cli/command.ts';
import { readArguments } from '../../cli/testing/read-arguments.ts';
import { commandLine } from '../../extensions/live/testing/long-command.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { testManualCommands } from './testing/manual-commands.ts';
import { releasedProject, releasedText } from './testing/released-project.ts';

const sandbox = releasedProject();
sandbox.tickMs = 0.1;
symlinkSync(inRepository('node_modules'), join(sandbox.directory, 'node_modules'));
afterAll(() => {
  sandbox.remove();
});

const wordsIn = (text: string): string[] => text.match(/\S+/g) ?? [];

/** Matches the commands that have a stored document, or write the input of one. `installed.long.test.ts` runs all commands. */
const WITH_DOCUMENT = / > |--shard /;

describe("a command of the last release's manual", () => {
  testManualCommands((folder, ...argv) => {
    const [program, ...rest] = commandLine(...argv);
    return spawnSync(program, rest, { cwd: join(sandbox.directory, folder), encoding: 'utf8' });
  }, WITH_DOCUMENT);
});

it('each command still has the options of its reference', () => {
  // Another error, such as a missing value, shows that the parser knows an option.
  const isUnknown = (argv: readonly string[]): boolean => {
    try {
      readArguments(argv, { version: '', colours: false });
      return false;
    } catch (error) {
      return /unknown (?:option|command)|cannot be used with/.test(String(error));
    }
  };
  const lines = releasedText('manual/reference/options.txt').trim().split('\n');
  const uses = lines.flatMap((line) => {
    const [name = '', options = ''] = line.split(':');
    return wordsIn(options).map((option) => [...wordsIn(name), option]);
  });
  expect(isUnknown(['check', '--no-such-option'])).toBe(true);
  expect(uses.filter(isUnknown)).toEqual([]);
});

it('each id of a property still selects one, and each name of a scenario opens one', () => {
  const open = (scenario: string, properties: readonly string[] | null) =>
    createBackend(sandbox.host()).open(scenario, {
      nodes: null,
      durationMicros: null,
      config: null,
      properties,
    });
  const ids = wordsIn(releasedText('manual/reference/properties.txt'));
  // The property of an objective exists only in a scenario that states the objective.
  expect(
    ids.filter((id) => !id.startsWith('objective-') && open('ordinary-failover', [id]).required.length === 0),
  ).toEqual([]);
  const names = wordsIn(releasedText('manual/reference/scenarios.txt'));
  expect(names.map((name) => open(name, null).name)).toEqual(names);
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
