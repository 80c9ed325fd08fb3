import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { command } from '../../cli/command.ts';
import { readArguments } from '../../cli/testing/read-arguments.ts';
import { commandLine } from '../../extensions/live/testing/long-command.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { missingOutput } from './testing/missing-output.ts';
import { releasedProject, releasedTexts } from './testing/released-project.ts';

const sandbox = releasedProject();
sandbox.tickMs = 0.1;
afterAll(() => {
  sandbox.remove();
});

/** Runs a command in a child process. Known bugs and coverage need this, because they are applied during bundling. */
function launched(argv: readonly string[]): { code: number | null; stdout: string; stderr: string } {
  const [program, ...rest] = commandLine(...argv);
  const { status, stdout, stderr } = spawnSync(program, rest, { cwd: sandbox.directory, encoding: 'utf8' });
  return { code: status, stdout, stderr };
}
sandbox.launched = launched;

async function typed(argv: readonly string[]): Promise<{ code: number | null; stdout: string }> {
  if (argv.includes('--mutant') || argv.includes('--coverage')) return launched(argv);
  const code = await sandbox.run(createBackend(sandbox.host()), ...argv);
  return { code, stdout: sandbox.stdout };
}

/**
 * The fields about failed requests appear only if a request fails. In the release, one did so during a short outage.
 * Now it succeeds there, as on Linux, because the server is still in the ARP cache. So this run has a long outage.
 */
function runWithFailedRequest(): string {
  const request = (at: string, node: string): object => ({ at, node, body: { url: 'http://server:8080' } });
  const scenario = {
    name: 'long-outage',
    summary: 'The server is down for longer than the ARP cache lasts',
    system: './server-system.ts',
    duration: '2m',
    faults: [{ at: '1s', crash: 'server', for: '110s' }],
    requests: [request('0.5s', 'bob'), request('90s', 'ann')],
  };
  writeFileSync(join(sandbox.directory, 'long-outage.yaml'), JSON.stringify(scenario));
  return launched(['--scenario', './long-outage.yaml', '--seed', '1', '--no-shrink', '--json']).stdout;
}

const linesOf = (name: string): string[] => releasedTexts(name).flatMap((text) => text.trim().split('\n'));

const LINE = /^lockstep (?<words>.*?)(?: > (?<file>\S+))? # (?<code>\d+)$/;
const commands = linesOf('commands.sh').map((line) => LINE.exec(line)?.groups ?? { words: line });

/**
 * A release took `reads-by-lease` for unexercised under read-index, although each read there can violate it. A command
 * that was vacuous only for that reason passes.
 */
const WRONGLY_VACUOUS = '--scenario ./raft.yaml --properties promoted-when-caught-up,reads-by-lease';

/** A release warned that a declared wait had got no response. A document without warnings has never had `remarks`. */
const isWrongWarning = (file: string, field: string): boolean =>
  file.endsWith('waiting.json') && field.startsWith('.remarks[]');

it.each(commands)('lockstep $words', async ({ words = '', file, code }) => {
  const found = await typed(words.split(' '));
  expect(found.code, found.stdout + sandbox.stderr).toBe(words.includes(WRONGLY_VACUOUS) ? 0 : Number(code));
  if (file === undefined) return;
  const missing = missingOutput(file, found.stdout).filter((field) => !isWrongWarning(file, field));
  const hasRequests = file.endsWith('violated-programs.json');
  const alsoMissing = hasRequests ? missingOutput(file, runWithFailedRequest()) : missing;
  expect(missing.filter((field) => alsoMissing.includes(field))).toEqual([]);
});

it('the exit code is 130 after Ctrl-C, and 5 for an internal error', async () => {
  const { onYield } = sandbox;
  sandbox.onYield = () => sandbox.pressCtrlC();
  expect((await typed(['--seeds', '1..9', '--scenario', './raft.yaml', '--jobs', '1'])).code).toBe(130);
  sandbox.onYield = onYield;

  const host = {
    ...sandbox.host(),
    drawSeed: (): never => {
      throw new TypeError('not a function');
    },
  };
  expect(await command(['--scenario', './raft.yaml'], host, createBackend(host))).toBe(5);
});

it('each command still has every released option', () => {
  // The help omits some options, so ask the parser. Another error, such as a missing value, shows that it knows one.
  const isUnknown = (line: string): boolean => {
    try {
      readArguments(line.replace(/ [<[].*/, '').split(' '), { version: '', colours: false });
      return false;
    } catch (error) {
      return /unknown (?:option|command)|cannot be used with/.test(String(error));
    }
  };
  const released = linesOf('../options.txt').filter((line) => line.includes('--'));
  expect(isUnknown('check --no-such-option')).toBe(true);
  expect(released.filter(isUnknown)).toEqual([]);
});

it('the package has every entry point, and the command', () => {
  const { exports, bin } = JSON.parse(readFileSync(inRepository('package.json'), 'utf8')) as {
    readonly exports: Readonly<Record<string, unknown>>;
    readonly bin: object;
  };
  // `api.ts` and `types.ts` check the exports of these modules.
  const modules = {
    '.': 'exports/index',
    './vitest': 'gates/index',
    './assert': 'exports/assert',
    './controllers': 'exports/controllers',
    './raft': 'exports/raft',
    './sim/index.ts': 'sim/index',
    './gates/index.ts': 'gates/index',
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
