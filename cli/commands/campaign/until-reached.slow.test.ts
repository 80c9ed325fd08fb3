import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { campaignDocumentSchema, errorDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { fakeThreads } from '../../../runner/testing/fake-threads.ts';
import type { RunResult } from '../../../sim/index.ts';
import { FakeBackend, exercising, resultOf } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';
import * as fc from 'fast-check';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, '--until-reached', ...argv);
const document = (): ReturnType<typeof campaignDocumentSchema.parse> =>
  campaignDocumentSchema.parse(JSON.parse(sandbox.stdout));

/** Of the two states, one is reached in every run, and the other first with this seed. */
const seenFrom =
  (first: number, violated: (seed: number) => boolean = () => false) =>
  (seed: unknown): RunResult =>
    exercising(
      resultOf(Number(seed), violated(Number(seed))),
      'log-truncated',
      Number(seed) >= first ? 1 : 0,
    );

describe('a campaign with --until-reached', () => {
  it('ends with the first seed after which every state was seen', async () => {
    bench.outcome = seenFrom(7);
    expect(await run('--seeds', '3..50')).toBe(0);
    expect(bench.runs.map(({ seed }) => seed)).toEqual([3, 3, 4, 5, 6, 7]);
    expect(sandbox.stdout).toMatch(/^PASSED {2}chaos: 5 runs \(seeds 3\.\.7\), .*,\s+all of 2 seen\n/);
    expect(sandbox.stdout).toMatch(/✓ leader-fell +seen .*\n +✓ log-truncated +seen /);
  });

  it('reports how far it got in an ordinary campaign document', async () => {
    bench.outcome = seenFrom(7);
    expect(await run('--seeds', '3..50', '--json')).toBe(0);
    expect(document()).toMatchObject({ seeds: { from: 3, to: 50, done: 5 }, verdict: 'passed' });
  });

  it("continues until the scenario's required properties are exercised, whatever their kind", async () => {
    bench.required = ['leader-returns'];
    bench.outcome = (seed) => exercising(seenFrom(2)(seed), 'leader-returns', Number(seed) >= 5 ? 3 : 0);
    expect(await run('--seeds', '1..50', '--json')).toBe(0);
    expect(document().seeds.done).toBe(5);
  });

  it('stops at its last seed, and names the states that it has not reached', async () => {
    expect(await run('--seeds', '1..6')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED {2}chaos: 6 runs \(seeds 1\.\.6\), .*,\s+1 of 2 seen\n/);
    expect(sandbox.stdout).toMatch(/^ +coverage +not seen: log-truncated$/m);
    await run('--seeds', '1..6', '--verbose');
    expect(sandbox.stdout).toContain('\nUp to seed 6, of 2 target states 1 was seen.\n');
  });

  it('has exit code 4 if a required state was never seen', async () => {
    bench.required = ['log-truncated'];
    expect(await run('--seeds', '1..6')).toBe(4);
    expect(sandbox.stdout).toMatch(/^VACUOUS/);
    expect(sandbox.stdout).toMatch(/^ +coverage +not seen: log-truncated$/m);
    expect(await run('--seeds', '1..6', '--json')).toBe(4);
  });

  it('names the missing required properties first', async () => {
    bench.required = ['lease-sound'];
    expect(await run('--seeds', '1..6')).toBe(4);
    expect(sandbox.stdout).toMatch(/^ +coverage +not seen: lease-sound, log-truncated$/m);
  });

  it('uses the seeds 1 to 1000 by default', async () => {
    expect(await run('--json')).toBe(0);
    expect(document().seeds).toEqual({ from: 1, to: 1000, done: 1000 });
    bench.outcome = seenFrom(3);
    expect(await run('--json')).toBe(0);
    expect(document().seeds.done).toBe(3);
  });

  it('respects a time limit', async () => {
    sandbox.tickMs = 10_000;
    expect(await run('--for', '1s', '--json')).toBe(0);
    expect(document().seeds.done).toBe(1);
    sandbox.tickMs = 1;
    bench.outcome = seenFrom(4);
    expect(await run('--for', '10m', '--json')).toBe(0);
    expect(document().seeds).toEqual({ from: 1, to: 4, done: 4 });
  });

  it('still reports violations', async () => {
    bench.outcome = seenFrom(4, (seed) => seed === 2);
    expect(await run('--seeds', '1..9', '--no-shrink', '--json')).toBe(1);
    expect(document().seeds.done).toBe(4);
  });

  it('is rejected if the scenario has no coverage goal', async () => {
    bench.hasNoStates = true;
    expect(await run('--seeds', '1..9', '--json')).toBe(2);
    const { error } = errorDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(error).toMatchObject({
      kind: 'usage',
      message: expect.stringContaining('no required property') as string,
    });
  });

  it('can be interrupted and resumed, and ends with the same seed', async () => {
    bench.outcome = seenFrom(9);
    await run('--seeds', '1..20', '--json');
    const { hash, seeds } = document();
    for (const stop of [1, 4, 8]) {
      const before = bench.runs.length;
      sandbox.onYield = () => {
        if (bench.runs.length - before === stop) sandbox.pressCtrlC();
      };
      expect(await run('--seeds', '1..20', '--json')).toBe(130);
      sandbox.onYield = () => undefined;
      expect(await run('--seeds', '1..20', '--json', '--resume')).toBe(0);
      expect(document()).toMatchObject({ hash, seeds });
      expect(
        readdirSync(sandbox.directory, { recursive: true, encoding: 'utf8' }).filter((name) =>
          name.endsWith('.record'),
        ),
      ).toEqual([]);
    }
  });

  it('counts as complete if Ctrl-C comes during the run that reaches the last goal', async () => {
    bench.outcome = (seed) => {
      if (seed === 7) sandbox.pressCtrlC();
      return seenFrom(7)(seed);
    };
    expect(await run('--seeds', '1..20', '--json')).toBe(0);
    expect(document().seeds.done).toBe(7);
  });

  it('does not share its record with a campaign that runs all seeds', async () => {
    sandbox.onYield = () => {
      if (bench.runs.length === 3) sandbox.pressCtrlC();
    };
    expect(await run('--seeds', '1..20', '--json')).toBe(130);
    sandbox.onYield = () => undefined;
    expect(await sandbox.run(bench, '--seeds', '1..20', '--resume')).toBe(2);
    expect(sandbox.stderr).toContain('--until-reached was given, and is not given');
  });

  it('ends with the same seed with any number of workers, in any order', async () => {
    await fc.assert(
      fc.property(
        fc.scheduler(),
        fc.integer({ min: 2, max: 5 }),
        fc.integer({ min: 1, max: 45 }),
        fc.integer({ min: 1, max: 45 }),
        async (scheduler, jobs, first, fault) => {
          const alone = seenFrom(first, (seed) => seed % 5 === 0);
          bench.outcome = (seed) => {
            if (seed === fault && fault > first) throw new Error('this must not be reported');
            return alone(seed);
          };
          sandbox.startThreads = fakeThreads(sandbox.host(), bench, scheduler);
          const many = run('--seeds', '1..40', '--no-shrink', '--json', '--jobs', String(jobs));
          const code = await scheduler.waitFor(many);
          const { seeds, hash, failures } = document();
          expect(await run('--seeds', '1..40', '--no-shrink', '--json', '--jobs', '1')).toBe(code);
          expect(document()).toMatchObject({ seeds, hash, failures });
          expect(seeds.done).toBe(Math.min(first, 40));
        },
      ),
      { numRuns: 40, seed: 1 },
    );
  });
});
