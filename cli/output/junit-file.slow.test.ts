import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { campaignDocumentSchema, errorDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { outcomes, schemaErrors, testCase, xmlRoot } from '../../reports/testing/junit-reader.ts';
import { FakeBackend, resultOf } from '../testing/fake-backend.ts';
import { Sandbox } from '../testing/sandbox.ts';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv, '--junit', 'results/a/r.xml');
const path = (): string => join(sandbox.directory, 'results/a/r.xml');
const written = (): string => readFileSync(path(), 'utf8');
const suiteName = (): string | undefined => xmlRoot(written()).children[0]?.attributes['name'];

describe('the --junit file', () => {
  it('of a passing run is valid, gets its folder created, and does not replace the printed output', async () => {
    expect(await run('--seed', '17', '--quiet')).toBe(0);
    expect(sandbox.stdout).toMatch(/^passed {2}chaos, seed 17/);
    expect(await schemaErrors(written())).toEqual([]);
    expect(suiteName()).toBe('chaos-17');
    expect(outcomes(written())).toMatchObject({ completed: 'passed', 'one-leader-per-term': 'passed' });
    expect(readdirSync(join(sandbox.directory, 'results/a'))).toEqual(['r.xml']);
  });

  it("names the user's scenario as the file to annotate", async () => {
    await run('--seed', '17', '--scenario', './scenarios/mine.yaml');
    expect(await schemaErrors(written())).toEqual([]);
    expect(xmlRoot(written()).children[0]?.attributes['file']).toBe('scenarios/mine.yaml');
  });

  it('names the version, the code and the build in each suite', async () => {
    await run('--seed', '17');
    const [properties] = xmlRoot(written()).children[0]?.children ?? [];
    expect(properties?.children.slice(0, 3).map(({ attributes }) => attributes)).toEqual([
      { name: 'lockstep', value: '9.9.9' },
      { name: 'code', value: 'c0de00000000c0de' },
      { name: 'build', value: 'c0de00000000c0de' },
    ]);
  });

  it('of a failed run has its report and its shrunk scenario', async () => {
    bench.outcome = (seed) => resultOf(seed, true);
    bench.shrinks = 3;
    expect(await run('--seed', '17')).toBe(1);
    const [failure] = testCase(written(), 'one-leader-per-term').children;
    expect(failure?.name).toBe('failure');
    expect(failure?.text).toContain('npm run sim -- replay reports/out/chaos-17/trace.jsonl');
    expect(failure?.text).toContain('reports/out/chaos-17/scenario.yaml');
  });

  it('of a campaign can be combined with --json, and has its failures', async () => {
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    bench.shrinks = 3;
    expect(await run('--seeds', '1..3', '--json')).toBe(1);
    expect(campaignDocumentSchema.parse(JSON.parse(sandbox.stdout)).verdict).toBe('violated');
    expect(await schemaErrors(written())).toEqual([]);
    const [failure] = testCase(written(), 'one-leader-per-term').children;
    expect(failure?.attributes['message']).toBe(
      'seed 2: Term 7 has two leaders: ctrl1 and ctrl3. (1 of 3 runs)',
    );
    expect(failure?.text).toContain('reports/out/chaos-2/scenario.yaml');
    expect(failure?.text).not.toContain('--junit');
  });

  it.each([[['--seed', '2']], [['--seeds', '1..3']]])(
    'of %j has the failure while shrinking is still running, so that a CI timeout cannot lose it',
    async (argv) => {
      bench.outcome = (seed) => resultOf(seed, seed === 2);
      bench.shrinks = 1;
      const seen: boolean[] = [];
      sandbox.onYield = () => {
        const there = existsSync(path());
        if (there)
          expect(testCase(written(), 'one-leader-per-term').children[0]?.text).not.toContain('Shrunk');
        seen.push(there);
      };
      expect(await run(...argv)).toBe(1);
      expect(seen).toContain(true);
      expect(testCase(written(), 'one-leader-per-term').children[0]?.text).toContain('Shrunk');
    },
  );

  it('of a campaign that an error ends at once lists its properties without results', async () => {
    bench.outcome = () => {
      throw new Error('boom');
    };
    expect(await run('--seeds', '1..5')).toBe(5);
    expect(outcomes(written())).toMatchObject({ completed: 'error', 'one-leader-per-term': 'skipped' });
  });

  it('does not lose the verdict if it cannot be written at the end', async () => {
    bench.outcome = (seed) => {
      mkdirSync(path(), { recursive: true });
      return resultOf(seed, true);
    };
    expect(await run('--seed', '17')).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: cannot write .*r\.xml: /);
    expect(sandbox.stderr).toContain(
      'Unwritten result of chaos-17: one-leader-per-term: seed 17: Term 7 has two leaders: ctrl1 and ctrl3.\n',
    );
    expect(readdirSync(join(sandbox.directory, 'results/a'))).toEqual(['r.xml']);
    bench.outcome = (seed) => {
      mkdirSync(path(), { recursive: true });
      return resultOf(seed, false);
    };
    rmSync(path(), { recursive: true });
    expect(await run('--seeds', '1..2', '--json')).toBe(2);
    const { error } = errorDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(error.message).toContain('Unwritten result of chaos: passed');
  });

  it('of a campaign that is vacuous has an error', async () => {
    bench.required = ['leader-returns'];
    expect(await run('--seeds', '1..3')).toBe(4);
    expect(outcomes(written())).toMatchObject({ completed: 'error', 'leader-returns': 'error' });
  });

  it('of an interrupted campaign has the results so far, and an error', async () => {
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    sandbox.tickMs = 100;
    sandbox.onYield = () => {
      if (bench.runs.length >= 5) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..1000')).toBe(130);
    expect(await schemaErrors(written())).toEqual([]);
    expect(outcomes(written())).toMatchObject({ completed: 'error', 'one-leader-per-term': 'failure' });
    const [error] = testCase(written(), 'completed').children;
    expect(error?.attributes['message']).toMatch(/ interrupted after \d of 1,000 seeds, violated so far/);
  });

  it('of a campaign that an error ends has the results so far and the error, also with --json', async () => {
    bench.outcome = (seed) => {
      if (seed === 3) throw new Error('boom');
      return resultOf(seed, seed === 2);
    };
    for (const more of [[], ['--json']]) {
      expect(await run('--seeds', '1..5', ...more)).toBe(5);
      expect(outcomes(written())).toMatchObject({ completed: 'error', 'one-leader-per-term': 'failure' });
      const [error] = testCase(written(), 'completed').children;
      expect(error?.attributes).toEqual({
        type: 'internal',
        message: 'internal error in Lockstep, in seed 3 of chaos: boom',
      });
      expect(error?.text).toContain('Reproduce it with: npm run sim -- --seed 3');
    }
  });

  it('has an error if a run was not deterministic', async () => {
    bench.outcome = () => resultOf(bench.runs.length, true);
    expect(await run('--seed', '1')).toBe(3);
    expect(suiteName()).toBe('chaos-1');
    expect(testCase(written(), 'completed').children[0]?.attributes['type']).toBe('nondeterminism');
  });

  it('of a run that was interrupted before its report still has the violation', async () => {
    bench.outcome = (seed) => resultOf(seed, true);
    let yields = 0;
    sandbox.onYield = () => {
      if ((yields += 1) === 3) sandbox.pressCtrlC();
    };
    expect(await run('--seed', '17')).toBe(130);
    expect(outcomes(written())).toMatchObject({ completed: 'error', 'one-leader-per-term': 'failure' });
  });

  it('of a replay has its verdict, or the point where it diverges from its trace', async () => {
    expect(await run('replay', 'a/trace.jsonl')).toBe(0);
    expect(outcomes(written())).toMatchObject({ completed: 'passed', 'one-leader-per-term': 'passed' });
    bench.divergence = { line: 12, event: 11, expected: 'this', seen: 'that' };
    expect(await run('replay', 'a/trace.jsonl')).toBe(3);
    expect(suiteName()).toBe('chaos-42');
    const [error] = testCase(written(), 'completed').children;
    expect(error?.attributes['type']).toBe('divergence');
    expect(error?.text).toMatch(
      /a\/trace\.jsonl:12: the run diverges from the trace[^]*in the trace {2}this/,
    );
  });

  it('of mutants has a case for each known bug, those not tried included', async () => {
    const says = (...seeds: number[]): string =>
      JSON.stringify({
        failures: seeds.map((seed) => ({ seed, events: 9, violation: { property: 'recovers' } })),
      });
    sandbox.launched = (argv) => ({
      code: 0,
      stdout: says(...(argv.includes('no-noop') ? [1] : [])),
      stderr: '',
    });
    expect(await run('mutants', '--seeds', '1..4')).toBe(1);
    expect(await schemaErrors(written())).toEqual([]);
    expect(outcomes(written())).toEqual({
      completed: 'passed',
      'no-noop': 'passed',
      'vote-twice': 'failure',
    });
    sandbox.launched = () => {
      sandbox.pressCtrlC();
      return { code: 130, stdout: says(), stderr: '' };
    };
    expect(await run('mutants', '--seeds', '1..4', '--jobs', '1')).toBe(130);
    expect(outcomes(written())).toEqual({
      completed: 'error',
      'no-noop': 'skipped',
      'vote-twice': 'skipped',
    });
    sandbox.launched = (argv) => ({
      code: 5,
      stdout: argv.includes('no-noop') ? says(1) : '',
      stderr: 'it broke',
    });
    expect(await run('mutants', '--seeds', '1..4', '--jobs', '1')).toBe(5);
    expect(outcomes(written())).toEqual({ completed: 'error', 'no-noop': 'passed', 'vote-twice': 'skipped' });
  });

  it('reports an invalid scenario, so that the CI server shows the error', async () => {
    expect(await run('--seeds', '1..3', '--scenario', './broken.yaml')).toBe(2);
    expect(outcomes(written())).toEqual({ completed: 'error' });
    expect(testCase(written(), 'completed').children[0]).toMatchObject({
      attributes: { type: 'scenario', message: 'found -5s, expected a duration' },
      text: './broken.yaml:3:5: found -5s, expected a duration',
    });
  });

  it('shows characters that XML forbids as code points', async () => {
    bench.outcome = (seed) => {
      const result = resultOf(seed, true);
      if (result.violation === null) return result;
      return { ...result, violation: { ...result.violation, message: 'a \u001b[31m\0<b> ]]>\nc' } };
    };
    expect(await run('--seed', '1')).toBe(1);
    expect(await schemaErrors(written())).toEqual([]);
    const [failure] = testCase(written(), 'one-leader-per-term').children;
    expect(failure?.attributes['message']).toBe('seed 1: a \\u{1b}[31m\\u{0}<b> ]]> c');
  });
});

describe('--junit is refused before any work, with exit code 2,', () => {
  const refused = async (file: string, reason: RegExp): Promise<void> => {
    expect(await sandbox.run(bench, '--seeds', '1..3', '--junit', file)).toBe(2);
    expect(sandbox.stderr).toMatch(reason);
    expect(await sandbox.run(bench, '--seeds', '1..3', '--json', '--junit', file)).toBe(2);
    expect(errorDocumentSchema.parse(JSON.parse(sandbox.stdout)).error.kind).toBe('output');
    expect(bench.runs).toEqual([]);
  };

  it('if the path is a directory, or ends with a slash', async () => {
    mkdirSync(join(sandbox.directory, 'there'));
    await refused(
      'there',
      /^error: cannot write there: it is a directory; --junit takes the name of a file\n$/,
    );
    await refused('there/', /it is a directory/);
    await refused('new/', /it is a directory/);
  });

  it.runIf(ON_LINUX)('if it would replace a link or a device', async () => {
    symlinkSync('elsewhere', join(sandbox.directory, 'link'));
    await refused('link', /cannot write link: it is not a regular file/);
    await refused('/dev/null', /cannot write \/dev\/null: it is not a regular file/);
  });

  it('if its parent is not a directory', async () => {
    writeFileSync(join(sandbox.directory, 'file'), '');
    await refused('file/r.xml', /cannot write .*: (?:not a directory|no such file)/);
  });

  it.runIf(ON_LINUX)('if the file system refuses its folder', async () => {
    await refused('/proc/none/r.xml', /^error: cannot write \/proc/);
  });
});

describe('an existing --junit file', () => {
  it('is removed before the first result, so that no CI server mistakes it for the new one', async () => {
    mkdirSync(join(sandbox.directory, 'results/a'), { recursive: true });
    writeFileSync(path(), 'old');
    let there = true;
    bench.outcome = (seed) => {
      there = existsSync(path());
      return resultOf(seed, false);
    };
    expect(await run('--seed', '1')).toBe(0);
    expect(there).toBe(false);
    expect(written()).not.toBe('old');
  });

  it('is kept if the command line is invalid', async () => {
    mkdirSync(join(sandbox.directory, 'results/a'), { recursive: true });
    writeFileSync(path(), 'old');
    expect(await run('--sed', '1')).toBe(2);
    expect(written()).toBe('old');
  });
});
