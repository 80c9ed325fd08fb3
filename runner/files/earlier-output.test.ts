import {
  existsSync,
  linkSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { moveIfPresent } from './earlier-output.ts';

/** The scenario is named chaos whichever file it is read from, as are the scenarios shrunk from chaos. */
class NamedChaos extends FakeBackend {
  override open(_: string, changes: Parameters<FakeBackend['open']>[1]): ReturnType<FakeBackend['open']> {
    return super.open('chaos', changes);
  }
}

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new NamedChaos();
  bench.outcome = (seed) => resultOf(seed, true);
  bench.shrinks = 1;
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv);
const path = (name: string): string => join(sandbox.directory, name);
const read = (name: string): string => readFileSync(path(name), 'utf8');
const EVIDENCE = ['report.txt', 'scenario.yaml', 'shrunk', 'trace.jsonl'];

/** Marks every file of a failure, to distinguish it from later ones. */
function mark(directory: string, word: string): void {
  const names = readdirSync(path(directory), { recursive: true, encoding: 'utf8' });
  for (const name of names.filter((each) => /\.\w+$/.test(each)))
    writeFileSync(path(`${directory}/${name}`), word);
}

describe('the output of a failure', () => {
  it.each([[['--seed', '17']], [['--seeds', '17..17']]])(
    'is moved aside when the same run fails again with the options %j, so that the newest output has the documented path',
    async (argv) => {
      const directory = 'reports/out/chaos-17';
      for (const [word, aside] of [
        ['first', '.old'],
        ['second', '.old2'],
        ['third', '.old3'],
      ] as const) {
        expect(await run(...argv)).toBe(1);
        expect(readdirSync(path(directory)).sort()).toEqual(EVIDENCE);
        expect(read(`${directory}/trace.jsonl`)).toContain('"schema":1');
        expect(existsSync(path(directory + aside))).toBe(false);
        mark(directory, word);
      }
      expect(readdirSync(path('reports/out')).sort()).toEqual(['chaos-17', 'chaos-17.old', 'chaos-17.old2']);
      for (const [aside, word] of [
        ['.old', 'first'],
        ['.old2', 'second'],
      ] as const) {
        expect(readdirSync(path(directory + aside)).sort()).toEqual(EVIDENCE);
        for (const name of ['trace.jsonl', 'report.txt', 'scenario.yaml', 'shrunk/trace.jsonl'])
          expect(read(`${directory}${aside}/${name}`)).toBe(word);
      }
    },
  );

  it('stays where it is when the same run passes, unless that writes a trace', async () => {
    await run('--seed', '17');
    mark('reports/out/chaos-17', 'failed');
    bench.outcome = (seed) => resultOf(seed, false);
    expect(await run('--seed', '17')).toBe(0);
    expect(read('reports/out/chaos-17/trace.jsonl')).toBe('failed');
    expect(await run('--seed', '17', '--trace')).toBe(0);
    expect(readdirSync(path('reports/out/chaos-17'))).toEqual(['trace.jsonl']);
    expect(read('reports/out/chaos-17.old/trace.jsonl')).toBe('failed');
  });
});

describe('a shrunk scenario', () => {
  it('is not replaced by what its own run is shrunk to', async () => {
    await run('--seed', '17');
    const scenario = 'reports/out/chaos-17/scenario.yaml';
    expect(sandbox.stdout).toContain(`npm run sim -- --seed 17 --scenario ${scenario}`);
    writeFileSync(path(scenario), 'mine');
    expect(await run('--seed', '17', '--scenario', scenario)).toBe(1);
    expect(read(scenario)).toBe('mine');
    expect(sandbox.stdout).toContain('--scenario reports/out/chaos-17/scenario-2.yaml');
    expect(read('reports/out/chaos-17/scenario-2.yaml')).toBe('name: shrunk\n');
    expect(readdirSync(path('reports/out/chaos-17.old')).sort()).toEqual(EVIDENCE);
  });
});

describe('--junit exits with code 2 instead of replacing an input file', () => {
  const ways: [string, (file: string) => string][] = [
    ['by the same path', (file) => file],
    ['by another spelling', (file) => `./sub/../${file}`],
    ['by its whole path', (file) => path(file)],
    [
      'by a link',
      (file) => {
        symlinkSync(path(file), path('link.xml'));
        return 'link.xml';
      },
    ],
    [
      'by a hard link',
      (file) => {
        linkSync(path(file), path('hard.xml'));
        return 'hard.xml';
      },
    ],
    [
      'by a linked directory',
      (file) => {
        symlinkSync(sandbox.directory, path('linked'));
        return `linked/${file}`;
      },
    ],
  ];
  const commands: [string, string[]][] = [
    ['a scenario', ['--seed', '1', '--scenario', 'in.yaml']],
    ['the scenario of a campaign', ['--seeds', '1..2', '--scenario', 'in.yaml']],
    ['a configuration', ['--seed', '1', '--config', 'in.yaml']],
    ['a trace', ['replay', 'in.yaml']],
  ];
  it.for(ways.flatMap(([way, to]) => commands.map(([what, argv]) => [what, way, argv, to] as const)))(
    'if it names %s that the command reads, %s',
    async ([, way, argv, to], { skip }) => {
      skip(!ON_LINUX && way.startsWith('by a link'));
      mkdirSync(path('sub'));
      writeFileSync(path('in.yaml'), 'mine');
      const junit = to('in.yaml');
      expect(await run(...argv, '--junit', junit)).toBe(2);
      expect(sandbox.stderr).toBe(
        `error: cannot write ${junit}: it is the file that the command reads; give --junit another name\n`,
      );
      expect(read('in.yaml')).toBe('mine');
      expect(bench.runs).toEqual([]);
    },
  );
});

it('leaves a file in place that another command is still writing', async () => {
  await run('--seed', '17');
  writeFileSync(path('reports/out/chaos-17/shrunk/trace.jsonl.99.tmp'), '');
  await run('--seed', '17');
  expect(existsSync(path('reports/out/chaos-17/shrunk/trace.jsonl.99.tmp'))).toBe(true);
  expect(readdirSync(path('reports/out/chaos-17.old/shrunk'))).toContain('trace.jsonl');
});

it('accepts that another command has already moved a file', () => {
  expect(moveIfPresent(path('gone'), path('aside'))).toBe(false);
});
