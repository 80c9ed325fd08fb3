import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outcomes, schemaErrors } from '../../reports/testing/junit-reader.ts';
import { readArguments } from '../../cli/testing/read-arguments.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const GATE = join(ROOT, 'docs/examples/gate.sh');

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lockstep-gate-'));
});
afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the script as a CI server would, with the given settings. */
function gate(word: string, settings: Readonly<Record<string, string>>): Ended {
  const environment = { ...process.env, RESULTS: join(directory, 'results'), SHRINK_TIME: '1s', ...settings };
  const { status, stdout, stderr } = spawnSync('bash', [GATE, word], {
    cwd: ROOT,
    env: environment,
    encoding: 'utf8',
  });
  return { code: status, stdout, stderr };
}

/**
 * Creates a fake command that logs its arguments and exits with the code that `codes` gives for the scenario.
 */
function pretended(codes: Readonly<Record<string, number>>): string {
  const file = join(directory, 'sim.sh');
  const cases = Object.entries(codes).map(([scenario, code]) => `  *" ${scenario} "*) exit ${code} ;;`);
  const script = [`echo "$*" >>"${directory}/calls"`, 'case " $* " in', ...cases, 'esac'];
  writeFileSync(file, script.join('\n'));
  return `bash ${file}`;
}

/** Returns the arguments that the fake command received. */
function calls(): string[] {
  return readFileSync(join(directory, 'calls'), 'utf8').trimEnd().split('\n');
}

function regressions(...lines: readonly string[]): string {
  const file = join(directory, 'regressions.txt');
  writeFileSync(file, lines.join('\n'));
  return file;
}

describe('the example gate script, docs/examples/gate.sh (C5),', () => {
  it('writes its results to a folder that git and the formatter ignore', () => {
    const folder = /^results=\$\{RESULTS:-(\w+)\}/m.exec(readFileSync(GATE, 'utf8'))?.[1] ?? 'none';
    expect(readFileSync(join(ROOT, '.gitignore'), 'utf8').split('\n')).toContain(`/${folder}/`);
  });

  it(
    'runs earlier failures and fresh seeds, and writes a valid JUnit file for each',
    { timeout: 120_000 },
    async () => {
      const file = regressions('# why it failed', '', '--seed 17 --scenario calm --duration 5s # and again');
      const settings = { COMMIT: '00000000000f1234', SCENARIOS: 'calm', SEEDS: '2', REGRESSIONS: file };
      const { code, stdout, stderr } = gate('commit', settings);
      // On a slow machine, a campaign reports its progress.
      expect(stderr.replace(/^\d+ of \d+ runs, .*\n/gm, '')).toBe('');
      expect(code, stdout).toBe(0);
      expect(stdout).toMatch(/^0 +regression-3 +passed\n0 +fresh-calm +passed\n$/m);
      const folder = join(directory, 'results/junit');
      expect(readdirSync(folder).sort()).toEqual(['fresh-calm.xml', 'regression-3.xml']);
      const documents = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
      expect(await schemaErrors(...documents)).toEqual([]);
      for (const document of documents) {
        expect(outcomes(document)).toMatchObject({ completed: 'passed', 'one-leader-per-term': 'passed' });
      }
      expect(documents.some((document) => document.includes('--seeds 15..16'))).toBe(true);
    },
  );

  const LIST = "# \u00dcber\n\n--scenario x.yaml --seed 2\n--seed 'a b' --scenario calm # it's slow\n";
  const marked = (bytes: Buffer, mark: readonly number[]): Buffer =>
    Buffer.concat([Buffer.from(mark), bytes]);
  it.each<[string, Buffer]>([
    ['as it is', Buffer.from(LIST)],
    ['without a line break at the end', Buffer.from(LIST.trimEnd())],
    ['with CRLF line ends', Buffer.from(LIST.replaceAll('\n', '\r\n'))],
    ['with CR line ends', Buffer.from(LIST.replaceAll('\n', '\r'))],
    ['with a byte order mark', Buffer.from(`\ufeff${LIST}`)],
    ['in UTF-16', marked(Buffer.from(LIST.replaceAll('\n', '\r\n'), 'utf16le'), [0xff, 0xfe])],
    ['in UTF-16, big end first', marked(Buffer.from(LIST, 'utf16le').swap16(), [0xfe, 0xff])],
    ['with tabs and spaces around', Buffer.from(LIST.replaceAll(' --', '\t--').replaceAll('\n', ' \t\n'))],
  ])('performs the same runs for a list that was saved %s', (_, bytes) => {
    const file = join(directory, 'list.txt');
    writeFileSync(file, bytes);
    const echo = join(directory, 'echo.sh');
    writeFileSync(echo, `printf '<%s>' "$@" >>"${directory}/calls"; echo >>"${directory}/calls"`);
    gate('commit', { SIM: `bash ${echo}`, SCENARIOS: ' ', REGRESSIONS: file, COMMIT: '0123456789ab' });
    expect(calls().map((call) => call.replace(/<--quiet>.*/, ''))).toEqual([
      '<--scenario><x.yaml><--seed><2>',
      '<--seed><a b><--scenario><calm>',
    ]);
  });

  it.each([
    ['--seed pr#42', '3: put a space before the comment, or quotes around a text with #'],
    ["--seed 'a", '3: a quote is not closed; a # after a space begins a comment'],
  ])('rejects an ambiguous line with exit code 2: %s', (line, why) => {
    const file = regressions('# why', '', line);
    const settings = { SIM: pretended({}), SCENARIOS: ' ', REGRESSIONS: file, COMMIT: '0123456789ab' };
    expect(gate('commit', settings)).toMatchObject({ code: 2, stderr: `${file}:${why}\n` });
  });

  it(
    'exits with 4 if a campaign was vacuous, because success would be misleading',
    { timeout: 120_000 },
    () => {
      const settings = {
        COMMIT: '0000000000010000',
        SCENARIOS: 'swarm',
        SEEDS: '1',
        REGRESSIONS: regressions(),
      };
      const { code, stdout } = gate('commit', settings);
      expect(code, stdout).toBe(4);
      expect(stdout).toMatch(/^4 +fresh-swarm +vacuous/m);
      const document = readFileSync(join(directory, 'results/junit/fresh-swarm.xml'), 'utf8');
      expect(Object.values(outcomes(document))).toContain('error');
    },
  );

  it('derives its seeds from the commit, the same each time', () => {
    const settings = { SIM: pretended({}), SCENARIOS: 'a b', SEEDS: '10', REGRESSIONS: regressions() };
    gate('commit', { ...settings, COMMIT: 'ffffffffffff00000000' });
    gate('commit', { ...settings, COMMIT: 'ffffffffffff11111111' });
    const [first, second, third] = calls();
    expect(first).toContain('--scenario a --seeds 281474976710655..281474976710664 ');
    expect(second).toContain('--scenario b --seeds 281474976710655..281474976710664 ');
    expect(third).toBe(first);
  });

  it('uses the checked-out commit if none is given', () => {
    const head = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: ROOT, encoding: 'utf8' }).stdout.slice(0, 12);
    gate('commit', { SIM: pretended({}), SCENARIOS: 'a', SEEDS: '1', REGRESSIONS: regressions() });
    expect(calls()[0]).toContain(`--seeds ${parseInt(head, 16)}..${parseInt(head, 16)} `);
  });

  it('uses different seeds each night, and passes on the time limit', () => {
    const settings = { SIM: pretended({}), SCENARIOS: 'a', NIGHT_TIME: '7m' };
    gate('night', { ...settings, DAY: '20261130' });
    gate('night', { ...settings, DAY: '20261201' });
    expect(calls()[0]).toContain('--scenario a --seeds 20261130000000.. --for 7m ');
    expect(calls()[1]).toContain('--seeds 20261201000000.. ');
  });

  it.each<[Readonly<Record<string, number>>, number]>([
    [{ a: 0, b: 0 }, 0],
    [{ a: 4, b: 0 }, 4],
    [{ a: 4, b: 1 }, 1],
    [{ a: 1, b: 4 }, 1],
    [{ a: 2, b: 1 }, 2],
    [{ a: 2, b: 3 }, 3],
    [{ a: 5, b: 3 }, 5],
    [{ a: 3, b: 137 }, 137],
  ])('continues after a failure, and ends with the most severe exit code: %j', (codes, worst) => {
    const settings = {
      SIM: pretended(codes),
      SCENARIOS: 'a b',
      REGRESSIONS: regressions(),
      COMMIT: '0123456789ab',
    };
    expect(gate('commit', settings).code).toBe(worst);
    expect(calls()).toHaveLength(2);
  });

  it('stops immediately when it is interrupted', () => {
    const settings = { SIM: pretended({ a: 130 }), SCENARIOS: 'a b', REGRESSIONS: regressions() };
    expect(gate('commit', settings).code).toBe(130);
    expect(calls()).toHaveLength(1);
  });

  it('rejects invalid arguments and settings with exit code 2', () => {
    const settings = { SIM: pretended({}), REGRESSIONS: regressions() };
    expect(gate('comit', settings)).toMatchObject({ code: 2, stderr: `usage: ${GATE} commit|night\n` });
    expect(gate('commit', { ...settings, COMMIT: 'main' }).stderr).toMatch(
      /^COMMIT is to be a hash .* not main$/m,
    );
    expect(gate('commit', { ...settings, REGRESSIONS: 'nowhere' })).toMatchObject({
      code: 2,
      stderr: 'no file nowhere: REGRESSIONS names it, and it may be empty\n',
    });
  });

  it('describes each of its settings at its top', () => {
    const script = readFileSync(GATE, 'utf8');
    const described = [...script.matchAll(/^# {3}([A-Z_]+) /gm)].map(([, name = '']) => name);
    const read = [...script.matchAll(/\$\{([A-Z_]+):-/g)].map(([, name = '']) => name);
    expect(read).not.toEqual([]);
    expect(described.toSorted()).toEqual(read.toSorted());
  });

  it('lists regressions that the CLI accepts, each with a reason', () => {
    const lines = readFileSync(join(ROOT, 'docs/examples/regressions.txt'), 'utf8').split('\n');
    const runs = lines.filter((line) => /^[^#]/.test(line));
    expect(runs.length).toBeGreaterThan(0);
    for (const line of runs) {
      const [options = '', reason = ''] = line.split('#');
      expect(reason.trim()).not.toBe('');
      const argv = options.trim().split(/\s+/);
      expect(readArguments(argv, { version: '0', colours: false }), line).toMatchObject({
        request: { command: 'run' },
      });
    }
  });
});
