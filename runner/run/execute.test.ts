import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { errorDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv);
const document = (): unknown => JSON.parse(sandbox.stdout);

describe('a run that violates a property', () => {
  beforeEach(() => {
    bench.outcome = (seed) => resultOf(seed, true);
  });

  it('is repeated with a trace, is reported, and gives exit code 1', async () => {
    expect(await run('--seed', '17', '--no-shrink')).toBe(1);
    expect(bench.runs).toEqual([
      { seed: 17, traced: false },
      { seed: 17, traced: true },
    ]);
    expect(sandbox.stdout).toMatch(/^VIOLATED {2}one-leader-per-term/);
    expect(sandbox.stdout).toContain('npm run sim -- replay reports/out/chaos-17/trace.jsonl');
    const folder = join(sandbox.directory, 'reports/out/chaos-17');
    expect(readdirSync(folder)).toEqual(['report.txt', 'trace.jsonl']);
    const report = readFileSync(join(folder, 'report.txt'), 'utf8');
    expect(sandbox.stdout.split('\n').length).toBeLessThan(25);
    expect(sandbox.stdout).toContain('report     reports/out/chaos-17/report.txt\n');
    await run('--seed', '17', '--verbose');
    const [tables = '', summary = ''] = sandbox.stdout.split(/\n\n(?=VIOLATED)/);
    expect(tables).toContain('Node states at the failure');
    // The report file also has the causal chain, which the summary shows here.
    for (const line of tables.split('\n')) expect(report).toContain(line);
    for (const line of summary.split('\n').slice(6, -4)) expect(report).toContain(line);
  });

  it.each([
    [[], /^VIOLATED {2}one-leader-per-term {2}chaos, seed 17\n$/],
    [['--no-shrink'], /^VIOLATED {2}one-leader-per-term {2}chaos, seed 17\n$/],
    [['--quiet'], /^violated {2}chaos, seed 17 .*\n$/],
    [['--json'], /^$/],
  ])('with %j, has its verdict printed before it is repeated', async (options, expected) => {
    const printed: string[] = [];
    bench.outcome = (seed) => {
      printed.push(sandbox.stdout);
      return resultOf(seed, true);
    };
    await run('--seed', '17', ...options);
    expect(printed[1]).toMatch(expected);
  });

  it('ends report.txt with the build, as --version --verbose names it', async () => {
    await run('--seed', '17');
    const report = readFileSync(join(sandbox.directory, 'reports/out/chaos-17/report.txt'), 'utf8');
    await run('--version', '--verbose');
    const [build] = sandbox.stdout.split(', Node');
    expect(report.trimEnd().split('\n').at(-1)).toBe(build);
  });

  it('has control characters escaped in report.txt and in the summary of a workflow step', async () => {
    const { violation, ...result } = resultOf(17, true);
    bench.outcome = () => ({ ...result, violation: violation && { ...violation, seen: '\x1b[31mred' } });
    sandbox.environment = { GITHUB_STEP_SUMMARY: 'step.md' };
    await run('--seed', '17');
    for (const file of ['reports/out/chaos-17/report.txt', 'step.md'])
      expect(readFileSync(join(sandbox.directory, file), 'utf8')).toContain('\\u{1b}[31mred');
  });

  it('prints the options that repeat it', async () => {
    await run(
      '--seed=-5',
      '--scenario',
      './my file.yaml',
      '--nodes',
      '3',
      '--duration',
      '1500ms',
      '--properties',
      'a,b',
    );
    const [folder = ''] = readdirSync(join(sandbox.directory, 'reports/out'));
    expect(readFileSync(join(sandbox.directory, 'reports/out', folder, 'report.txt'), 'utf8')).toContain(
      "npm run sim -- --seed=-5 --scenario './my file.yaml' --nodes 3 --duration 1500ms --properties a,b",
    );
  });

  it('gets file names that are valid on every file system', async () => {
    await run('--seed', '../a b/ü'.repeat(30));
    const [folder] = readdirSync(join(sandbox.directory, 'reports/out'));
    expect(folder).toMatch(/^chaos-\.\.%2Fa%20b%2F%C3%BC[\w.%-]*~[0-9a-f]{8}$/);
  });

  it('names property and files in its JSON document', async () => {
    expect(await run('--seed', '17', '--json')).toBe(1);
    expect(runDocumentSchema.parse(document())).toMatchObject({
      verdict: 'violated',
      violation: { property: 'one-leader-per-term', atMs: 83_456.789, node: 'ctrl3' },
      files: { trace: 'reports/out/chaos-17/trace.jsonl', report: 'reports/out/chaos-17/report.txt' },
    });
  });

  it('prints only the verdict and the replay command with --quiet', async () => {
    expect(await run('--seed', '17', '--quiet')).toBe(1);
    expect(sandbox.stdout.split('\n')).toEqual([
      'violated  chaos, seed 17  one-leader-per-term: Term 7 has two leaders: ctrl1 and ctrl3.',
      'npm run sim -- replay reports/out/chaos-17/trace.jsonl',
      '',
    ]);
  });

  it('includes --mutant in the replay command of a known bug', async () => {
    sandbox.mutant = 'no-noop';
    await run('--seed', '17', '--quiet');
    expect(sandbox.stdout).toMatch(/^npm run sim -- replay \S+ --mutant no-noop$/m);
  });

  it('is repeated only once for its report if the trace was requested anyway', async () => {
    expect(await run('--seed', '17', '--trace', '--no-shrink')).toBe(1);
    expect(bench.runs).toEqual([
      { seed: 17, traced: true },
      { seed: 17, traced: true },
    ]);
  });

  it('is reported even where its files cannot be written, exit code 2', async () => {
    mkdirSync(join(sandbox.directory, 'out'));
    writeFileSync(join(sandbox.directory, 'out/chaos-17'), '');
    expect(await run('--seed', '17', '--out', 'out')).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: cannot write .*out[\\/]chaos-17[\\/]trace\.jsonl: /);
    expect(sandbox.stderr).toContain('Seed 17 of chaos violated one-leader-per-term: Term 7 has two leaders');
    expect(sandbox.stderr).toContain('npm run sim -- --seed 17\n');
  });

  it('gives exit code 3 and leaves no trace if its repetition differs', async () => {
    bench.outcome = () => resultOf(bench.runs.length, true);
    expect(await run('--seed', '17')).toBe(3);
    expect(sandbox.stderr).toMatch(
      /^error: seed 17 of chaos gave a different result .*hash 0+1; then .*hash 0+2\n/,
    );
    expect(sandbox.stderr).toContain('npm run sim -- --seed 17');
    expect(readdirSync(join(sandbox.directory, 'reports/out/chaos-17'))).toEqual([]);
    expect(await run('--seed', '17', '--json')).toBe(3);
    expect(errorDocumentSchema.parse(document()).error.kind).toBe('nondeterminism');
  });
});
