import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { campaignDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { violatedResult } from '../../reports/testing/sample.ts';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
  bench.outcome = () => violatedResult;
  bench.shrinks = 20;
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv);
const document = (): unknown => JSON.parse(sandbox.stdout);

describe('a run that fails', () => {
  it("is shrunk, and the shrunk run's files are written beside its trace", async () => {
    expect(await run('--seed', '7')).toBe(1);
    expect(sandbox.stdout).toMatch(
      /\nShrunk to .* in 20 runs, .*\n +found .*\n\n(?: .*\n)* .* ctrl3 .*receives vote-response/,
    );
    const directory = join(sandbox.directory, 'reports/out/chaos-7');
    expect(readFileSync(join(directory, 'scenario.yaml'), 'utf8')).toBe('name: shrunk\n');
    expect(readdirSync(directory).sort()).toEqual(['report.txt', 'scenario.yaml', 'shrunk', 'trace.jsonl']);
    expect(readdirSync(join(directory, 'shrunk')).sort()).toEqual(['report.txt', 'trace.jsonl']);
    expect(sandbox.stdout).toContain('npm run sim -- --seed 7 --scenario reports/out/chaos-7/scenario.yaml');
    expect(sandbox.stdout).toContain('npm run sim -- replay reports/out/chaos-7/shrunk/trace.jsonl');
  });

  it('reports the shrunk size and the paths of the files in JSON', async () => {
    expect(await run('--seed', '7', '--json')).toBe(1);
    const { plan, shrunk } = runDocumentSchema.parse(document());
    expect(plan.shrunkFaults).toBe(shrunk?.faults);
    expect(shrunk).toMatchObject({
      scenario: 'reports/out/chaos-7/scenario.yaml',
      trace: 'reports/out/chaos-7/shrunk/trace.jsonl',
      runs: 20,
      ending: 'nothing-left',
    });
  });

  it('is shown in two lines with --quiet', async () => {
    expect(await run('--seed', '7', '--quiet')).toBe(1);
    expect(sandbox.stdout.split('\n').slice(2, 4)).toEqual([
      expect.stringMatching(/^shrunk to /),
      'npm run sim -- --seed 7 --scenario reports/out/chaos-7/scenario.yaml',
    ]);
  });

  it('is left unshrunk with --no-shrink, and if shrinking finds nothing', async () => {
    expect(await run('--seed', '7', '--no-shrink')).toBe(1);
    expect(sandbox.stdout).not.toContain('Shrunk');
    bench.shrinks = 0;
    expect(await run('--seed', '7', '--json')).toBe(1);
    expect(runDocumentSchema.parse(document()).shrunk).toBeUndefined();
  });

  it('is not shrunk again if it is already a shrunk scenario, unless that is requested', async () => {
    const shrunk = ['--scenario', './chaos-shrunk', '--seed', '7'];
    expect(await run(...shrunk)).toBe(1);
    expect(sandbox.stdout).toContain(
      '  shrunk     already; --shrink-for 60s looks for a smaller run\n  report ',
    );
    expect(sandbox.stdout).not.toContain('Shrunk to');
    expect(await run(...shrunk, '--shrink-for', '60s')).toBe(1);
    expect(sandbox.stdout).toContain('Shrunk to');
    expect(sandbox.stdout).not.toContain('already');
    for (const [again, count] of [
      [[], 0],
      [['--shrink-for', '60s'], 1],
    ] as const) {
      expect(await run('--scenario', './chaos-shrunk', '--seeds', '7..8', ...again, '--json')).toBe(1);
      const { failures } = campaignDocumentSchema.parse(document());
      expect(failures.filter((failure) => failure.shrunk !== undefined)).toHaveLength(count);
    }
  });

  it('stops shrinking at the time limit, and keeps the best result so far', async () => {
    sandbox.tickMs = 100;
    expect(await run('--seed', '7', '--json', '--shrink-for', '2s')).toBe(1);
    const { shrunk } = runDocumentSchema.parse(document());
    expect(shrunk?.ending).toBe('out-of-time');
    expect(shrunk?.runs).toBeLessThan(20);
  });

  it('stops shrinking after the same work on a slow machine, unless a time limit replaces that budget', async () => {
    bench.shrinks = 100;
    const shrunkWith = async (tickMs: number, ...argv: string[]) => {
      sandbox.tickMs = tickMs;
      await run('--seed', '7', '--json', ...argv);
      const { shrunk } = runDocumentSchema.parse(document());
      return [shrunk?.ending, shrunk?.runs];
    };
    expect(await shrunkWith(1)).toEqual(['out-of-work', 53]);
    expect(await shrunkWith(60_000)).toEqual(['out-of-work', 53]);
    expect(await shrunkWith(1, '--shrink-for', '1m')).toEqual(['nothing-left', 100]);
  });

  it('stops shrinking when it has long removed nothing, and the printed option continues', async () => {
    bench.removes = 4;
    await run('--seed', '7');
    const [, runs, advice = ''] =
      /in (\d+) runs.*work limit reached,\s+(--shrink-for 5m)/s.exec(sandbox.stdout) ?? [];
    expect(runs).toBe('14');
    await run('--seed', '7', '--json', ...advice.split(' '));
    expect(runDocumentSchema.parse(document()).shrunk).toMatchObject({ ending: 'nothing-left', runs: 20 });
  });

  it.each([
    { shrinks: 20, options: [], isBrief: true },
    { shrinks: 0, options: [], isBrief: false },
    { shrinks: 20, options: ['--no-shrink'], isBrief: false },
    { shrinks: 20, options: ['--verbose'], isBrief: false },
    { shrinks: 20, options: ['--report'], isBrief: false },
  ])(
    'is explained itself only without a shrunk run, or on request: %j',
    async ({ shrinks, options, isBrief }) => {
      bench.shrinks = shrinks;

      await run('--seed', '7', ...options);

      const report = readFileSync(join(sandbox.directory, 'reports/out/chaos-7/report.txt'), 'utf8');
      const [original = ''] = sandbox.stdout.split('Shrunk to');
      expect(report.includes('This report is brief')).toBe(isBrief);
      expect(original.includes('receives vote-response')).toBe(!isBrief);
      expect(sandbox.stdout.match(/^VIOLATED/gm)).toHaveLength(1);
      expect(readdirSync(join(sandbox.directory, 'reports/out'))).toEqual(['chaos-7']);
    },
  );

  it('says why it is not shrunk or kept', async () => {
    sandbox.tickMs = 100;
    await run('--seed', '7', '--shrink-for', '1ms', '--keep');
    expect(sandbox.stderr).toMatch(/seed 7 is not shrunk or kept: .* time limit .* --shrink-for\n/);
    bench.shrinks = 0;
    await run('--seeds', '7..7');
    expect(sandbox.stderr).toContain('seed 7 is not shrunk: its run cannot be written as a scenario file');
  });

  it('stops shrinking on Ctrl-C, and keeps the best result so far and the verdict', async () => {
    let yields = 0;
    sandbox.onYield = () => {
      if ((yields += 1) === 12) sandbox.pressCtrlC();
    };
    expect(await run('--seed', '7', '--json')).toBe(1);
    const { shrunk } = runDocumentSchema.parse(document());
    expect(shrunk?.ending).toBe('interrupted');
    expect(shrunk?.runs).toBeLessThan(20);
  });
});

describe('a campaign', () => {
  it('shrinks the first failure of each kind', async () => {
    bench.outcome = (seed) => {
      const result = resultOf(seed, Number(seed) > 1);
      if (result.violation === null || seed !== 4) return result;
      return { ...result, violation: { ...result.violation, message: 'It is wrong in another way.' } };
    };
    expect(await run('--seeds', '1..5', '--json')).toBe(1);
    const { failures } = campaignDocumentSchema.parse(document());
    expect(failures.map(({ seed, shrunk }) => [seed, shrunk?.scenario])).toEqual([
      [2, 'reports/out/chaos-2/scenario.yaml'],
      [3, undefined],
      [4, 'reports/out/chaos-4/scenario.yaml'],
      [5, undefined],
    ]);
    expect(await run('--seeds', '1..5')).toBe(1);
    expect(sandbox.stdout).toMatch(
      /seeds 2, 3, 5\n.*\n +shrunk to .*:\n +reports\/out\/chaos-2\/scenario.yaml\n/,
    );
  });

  it('with --report, has the original of a shrunk failure, however many have come before it', async () => {
    bench.outcome = (seed) => ({ ...resultOf(seed, true), events: 100 - Number(seed) });
    await run('--seeds', '1..8', '--report', '--json');
    const { failures } = campaignDocumentSchema.parse(document());
    expect(failures.filter(({ shrunk }) => shrunk !== undefined).map(({ seed }) => seed)).toEqual([8]);
    expect(readdirSync(join(sandbox.directory, 'reports/out/chaos-8'))).toContain('trace.jsonl');
  });

  it('shrinks at most ten kinds of failure', async () => {
    bench.outcome = (seed) => {
      const result = resultOf(seed, true);
      if (result.violation === null) return result;
      const message = `It is wrong in way ${String.fromCharCode(96 + Number(seed))}.`;
      return { ...result, violation: { ...result.violation, message } };
    };
    expect(await run('--seeds', '1..12', '--json')).toBe(1);
    const { failures } = campaignDocumentSchema.parse(document());
    expect(failures).toHaveLength(12);
    expect(failures.map(({ shrunk }) => shrunk !== undefined)).toEqual([
      ...Array<boolean>(10).fill(true),
      ...[false, false],
    ]);
  });

  it('is reported even if a shrunk run could not be written', async () => {
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    const directory = join(sandbox.directory, 'reports/out/chaos-2');
    sandbox.onYield = () => {
      if (!existsSync(join(directory, 'report.txt'))) return;
      rmSync(directory, { recursive: true });
      writeFileSync(directory, 'in the way');
    };
    expect(await run('--seeds', '1..3')).toBe(2);
    expect(sandbox.stdout).toMatch(/^VIOLATED {2}chaos: 3 runs/);
    expect(sandbox.stderr).toContain(directory);
  });

  it('shrinks nothing after Ctrl-C', async () => {
    sandbox.tickMs = 100;
    bench.outcome = (seed) => resultOf(seed, seed === 1);
    sandbox.onYield = () => {
      if (bench.runs.length === 3) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..1000', '--json')).toBe(130);
    expect(campaignDocumentSchema.parse(document()).failures[0]?.shrunk).toBeUndefined();
  });
});
