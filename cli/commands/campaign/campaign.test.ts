import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { campaignDocumentSchema, errorDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { outcomes } from '../../../reports/testing/junit-reader.ts';
import { FakeBackend, resultOf } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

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

describe('a campaign', () => {
  it('passes with exit code 0 when nothing was violated', async () => {
    expect(await run('--seeds', '3..7')).toBe(0);
    // The first passing run is repeated to check determinism.
    expect(bench.runs.map(({ seed }) => seed)).toEqual([3, 3, 4, 5, 6, 7]);
    expect(sandbox.stdout).toMatch(/^PASSED {2}chaos: 5 runs \(seeds 3\.\.7\), no failure/);
    expect(sandbox.stderr).toBe('');
  });

  it('prints one JSON document that matches the schema, with sums and pooled measures', async () => {
    expect(await run('--seeds', '1..4', '--json')).toBe(0);
    const parsed = campaignDocumentSchema.parse(document());
    expect(parsed).toMatchObject({
      scenario: 'chaos',
      seeds: { from: 1, to: 4, done: 4 },
      verdict: 'passed',
      failures: [],
      measures: { failoverMs: { n: 8, min: 1_000, p50: 1_000, p99: 2_000, max: 2_000, mean: 1_500 } },
    });
    expect(parsed.properties.slice(0, 3)).toEqual([
      {
        id: 'one-leader-per-term',
        requirements: ['C4', 'S0.7'],
        kind: 'always',
        status: 'held',
        exercised: 4_512,
        runs: 4,
      },
      {
        id: 'leader-returns',
        requirements: ['C4'],
        kind: 'eventually',
        status: 'not-exercised',
        exercised: 0,
        runs: 0,
      },
      { id: 'leader-fell', requirements: [], kind: 'sometimes', status: 'held', exercised: 44, runs: 4 },
    ]);
  });

  it('writes an HTML report with --report, whatever the verdict', async () => {
    bench.outcome = (seed) => resultOf(seed, seed === 5);
    expect(await run('--seeds', '3..7', '--report', '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toContain('\n  html       reports/out/chaos-3..7.html\n');
    const page = readFileSync(join(sandbox.directory, 'reports/out/chaos-3..7.html'), 'utf8');
    expect(page).toContain('title="5: ');
    expect(page.match(/<tr><td>\d<\/td>/g)).toHaveLength(5);
    expect(await run('--seeds', '6..7', '--report', '--json')).toBe(0);
    expect(campaignDocumentSchema.parse(document()).page).toBe('reports/out/chaos-6..7.html');
  });

  it('has a hash over the hashes of its runs in order', async () => {
    bench.outcome = (seed) => resultOf(seed, false);
    const hashOf = async (...argv: string[]): Promise<unknown> => {
      await run(...argv, '--json');
      return campaignDocumentSchema.parse(document()).hash;
    };
    const hash = await hashOf('--seeds', '1..3');
    expect(await hashOf('--seeds', '1..3')).toBe(hash);
    expect(await hashOf('--seeds', '1..4')).not.toBe(hash);
    bench.outcome = (seed) => resultOf(4 - Number(seed), false);
    expect(await hashOf('--seeds', '1..3')).not.toBe(hash);
  });

  it('repeats one passing run, and exits with code 3 if the result differs', async () => {
    bench.outcome = (seed) => resultOf(Number(seed) + bench.runs.length, seed === 1);
    expect(await run('--seeds', '1..9', '--no-shrink')).toBe(3);
    bench.runs.length = 0;
    bench.outcome = (seed) => resultOf(Number(seed) + (seed === 2 ? bench.runs.length : 0), seed === 1);
    expect(await run('--seeds', '1..9')).toBe(3);
    expect(sandbox.stderr).toMatch(/^error: seed 2 of chaos gave a different result when it was run again: /);
    expect(bench.runs.filter(({ seed }) => seed === 2)).toHaveLength(2);
  });

  it('lists failures by property with seeds, files and commands, and has exit code 1', async () => {
    bench.outcome = (seed) => resultOf(seed, Number(seed) % 2 === 0);
    expect(await run('--seeds', '1..20', '--scenario', 'calm', '--nodes', '3')).toBe(1);
    expect(sandbox.stdout).toMatch(/^VIOLATED {2}calm: 20 runs \(seeds 1\.\.20\), 10 failures/);
    expect(sandbox.stdout).toContain('one-leader-per-term in 10 runs: seeds 2, 4, 6, 8, 10, …\n');
    expect(sandbox.stdout).toMatch(
      /ctrl3 +receives vote-response[^]* report +reports\/out\/calm-2\/report.txt\n +run +npm run sim -- --seed 2 --scenario calm --nodes 3\n +replay +npm run sim -- replay reports\/out\/calm-2\/trace.jsonl\n\n +✗ one-leader-per-term /,
    );
  });

  it.each([
    [[], [2]],
    [['--json'], [2, 4, 6, 8, 10]],
    [['--verbose'], [2, 4, 6, 8, 10]],
    [
      ['--junit', 'junit.xml'],
      [2, 4, 6, 8, 10],
    ],
  ])(
    'with %j, writes the files of the failures %j, and the full report of the first alone',
    async (options, seeds) => {
      bench.outcome = (seed) => resultOf(seed, Number(seed) % 2 === 0);
      await run('--seeds', '1..20', '--scenario', 'calm', ...options);
      const reportOf = (seed: number): string =>
        join(sandbox.directory, `reports/out/calm-${seed}/report.txt`);
      const written = Array.from({ length: 20 }, (_, at) => at + 1).filter((seed) =>
        existsSync(reportOf(seed)),
      );
      const full = written.filter(
        (seed) => !readFileSync(reportOf(seed), 'utf8').includes('This report is brief'),
      );
      expect({ written, full }).toEqual({ written: seeds, full: [2] });
    },
  );

  it.each([
    { shrinks: 3, isBrief: true },
    { shrinks: 0, isBrief: false },
  ])('analyses the original run in full only if no shrunk run is shown: %j', async ({ shrinks, isBrief }) => {
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    bench.shrinks = shrinks;

    await run('--seeds', '1..3', '--scenario', 'calm');

    const report = readFileSync(join(sandbox.directory, 'reports/out/calm-2/report.txt'), 'utf8');
    expect(report.includes('This report is brief')).toBe(isBrief);
    expect(existsSync(join(sandbox.directory, 'reports/out/calm-2.old'))).toBe(false);
  });

  it('has every property and more seeds in tables with --verbose, and the summary below them', async () => {
    bench.outcome = (seed) => resultOf(seed, Number(seed) % 2 === 0);
    const argv = ['--seeds', '1..20', '--scenario', 'calm', '--nodes', '3'];
    await run(...argv);
    const summary = sandbox.stdout.replace(/ events in .* hash/, '');
    await run(...argv, '--verbose');
    expect(sandbox.stdout).toMatch(/^ +Property +Kind +Exercised/);
    expect(sandbox.stdout).toContain('also seeds 12, 14, 16, 18, 20');
    expect(sandbox.stdout).toContain('npm run sim -- --seed 2 --scenario calm --nodes 3\n');
    const [, end = ''] = sandbox.stdout.split('\n\nVIOLATED');
    expect(`VIOLATED${end}`.replace(/ events in .* hash/, '')).toBe(summary);
  });

  it('names every failure in its JSON document', async () => {
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    expect(await run('--seeds', '1..3', '--json')).toBe(1);
    expect(campaignDocumentSchema.parse(document()).failures).toEqual([
      {
        seed: 2,
        violation: {
          property: 'one-leader-per-term',
          atMs: 83_456.789,
          node: 'ctrl3',
          message: 'Term 7 has two leaders: ctrl1 and ctrl3.',
        },
        events: resultOf(2, true).events,
        plan: { faults: 1 },
        files: { trace: 'reports/out/chaos-2/trace.jsonl', report: 'reports/out/chaos-2/report.txt' },
      },
    ]);
  });

  it('is vacuous, exit code 4, if a required property was never exercised', async () => {
    bench.required = ['leader-returns'];
    expect(await run('--seeds', '1..3')).toBe(4);
    expect(sandbox.stdout).toMatch(/^VACUOUS {2}chaos/);
    expect(sandbox.stdout).toMatch(
      /leader-returns was never exercised, but is required: Once a\s+majority works/,
    );
    expect(await run('--seeds', '1..3', '--json')).toBe(4);
    expect(campaignDocumentSchema.parse(document()).verdict).toBe('vacuous');
  });

  it('is violated rather than vacuous if it is both', async () => {
    bench.required = ['leader-returns'];
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    expect(await run('--seeds', '1..3')).toBe(1);
  });

  it('ends at its time limit, after at least one run', async () => {
    sandbox.tickMs = 10;
    expect(await run('--for', '1s')).toBe(0);
    expect(bench.runs.length).toBeGreaterThan(5);
    expect(bench.runs.length).toBeLessThan(100);
    sandbox.tickMs = 10_000;
    bench.runs.length = 0;
    expect(await run('--for', '1s', '--seeds', '5..9', '--json')).toBe(0);
    expect(bench.runs.map(({ seed }) => seed)).toEqual([5, 5]);
    expect(document()).toMatchObject({ seeds: { from: 5, to: 9, done: 1 } });
  });

  it('prints only the verdict with --quiet', async () => {
    await run('--seeds', '1..3', '--quiet');
    expect(sandbox.stdout).toBe(
      'PASSED  chaos: 3 runs (seeds 1..3), no failure, 16 min 30 s of virtual time\n',
    );
  });

  it('prints the results so far on Ctrl-C, and exits with code 130', async () => {
    sandbox.tickMs = 100;
    sandbox.onYield = () => {
      if (bench.runs.length === 5) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..1000')).toBe(130);
    expect(sandbox.stdout).toMatch(
      /^INTERRUPTED {2}chaos: interrupted after 4 of 1,000 seeds,\s+passed so far: .*\n/,
    );
    bench.runs.length = 0;
    expect(await run('--seeds', '1..1000', '--json')).toBe(130);
    expect(campaignDocumentSchema.parse(document()).seeds).toEqual({ from: 1, to: 1000, done: 4 });
    expect(sandbox.pressCtrlC()).toBe(false);
  });

  it.each([
    [['--seeds', '1..1000']],
    [['--seeds', '1..1000', '--resume']],
    [['--for', '10m']],
    [['--until-reached']],
  ])('%j has no verdict if Ctrl-C comes before the end of its first run, exit code 130', async (argv) => {
    sandbox.onYield = () => {
      sandbox.pressCtrlC();
    };
    const junit = join(sandbox.directory, 'r.xml');
    expect(await run(...argv, '--json', '--junit', 'r.xml')).toBe(130);
    expect(bench.runs).toEqual([]);
    expect(campaignDocumentSchema.parse(document())).toMatchObject({
      verdict: 'interrupted',
      seeds: { done: 0 },
    });
    expect(outcomes(readFileSync(junit, 'utf8'))).toMatchObject({
      completed: 'error',
      'one-leader-per-term': 'skipped',
    });
    expect(readFileSync(junit, 'utf8')).toContain('name="verdict" value="interrupted"');
    expect(await run(...argv)).toBe(130);
    expect(sandbox.stdout).toMatch(/^(nothing to resume.*\n)?INTERRUPTED {2}chaos: .*,\s+no results: /);
  });

  it('is not reported as vacuous on Ctrl-C, since later runs might have exercised the property', async () => {
    sandbox.tickMs = 100;
    bench.required = ['leader-returns'];
    sandbox.onYield = () => {
      if (bench.runs.length === 4) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..1000', '--json')).toBe(130);
    expect(campaignDocumentSchema.parse(document()).verdict).toBe('passed');
  });

  it('counts as complete if Ctrl-C comes during its very last run', async () => {
    sandbox.tickMs = 100;
    bench.required = ['leader-returns'];
    sandbox.onYield = () => {
      if (bench.runs.length === 5) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..4')).toBe(4);
    expect(sandbox.stdout).toMatch(/^VACUOUS/);
  });

  it('keeps the failures it has found on Ctrl-C', async () => {
    sandbox.tickMs = 100;
    bench.outcome = (seed) => resultOf(seed, seed === 1);
    // Ctrl-C comes while the failed run is being repeated with its trace.
    sandbox.onYield = () => {
      if (bench.runs.length === 1) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..1000')).toBe(130);
    expect(sandbox.stdout).toContain('one-leader-per-term in 1 run: seed 1\n');
    expect(sandbox.stdout).toMatch(/ run +npm run sim -- --seed 1\n/);
  });

  it('abandons the current run on Ctrl-C, and reports the earlier ones', async () => {
    let yields = 0;
    sandbox.onYield = () => {
      if ((yields += 1) === 4) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..1000', '--json')).toBe(130);
    expect(campaignDocumentSchema.parse(document()).seeds.done).toBe(bench.runs.length - 1);
    expect(bench.runs.length).toBeGreaterThan(1);
    expect(bench.runs.length).toBeLessThan(4);
  });

  it('exits with code 5 on an internal error, after printing the results so far', async () => {
    bench.outcome = (seed) => {
      if (seed === 3) throw new Error('boom');
      return resultOf(seed, seed === 2);
    };
    expect(await run('--seeds', '1..5')).toBe(5);
    expect(sandbox.stdout).toMatch(
      /^VIOLATED {2}chaos: aborted by an error after 2 of 5 seeds,\s+violated so far/,
    );
    expect(sandbox.stderr).toMatch(/^error: internal error in Lockstep, in seed 3 of chaos: boom/);
    expect(await run('--seeds', '1..5', '--json')).toBe(5);
    expect(errorDocumentSchema.parse(document()).error.kind).toBe('internal');
  });

  it('ends with exit code 3 at a run that is not deterministic', async () => {
    bench.outcome = () => resultOf(bench.runs.length, true);
    expect(await run('--seeds', '1..5')).toBe(3);
  });
});
