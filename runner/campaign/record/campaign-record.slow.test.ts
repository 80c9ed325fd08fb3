import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { withSlashes } from '../../../reports/paths.ts';
import { FakeBackend, resultOf } from '../../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { campaignDocumentSchema, errorDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { fakeThreads } from '../../testing/fake-threads.ts';
import { CAMPAIGN } from '../../testing/scripted-campaign.ts';
import { CampaignRecord } from './campaign-record.ts';
import * as fc from 'fast-check';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
  bench.outcome = (seed) => resultOf(seed, Number(seed) % 3 === 0);
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv);
const records = (): string[] =>
  readdirSync(sandbox.directory, { recursive: true, encoding: 'utf8' })
    .map(withSlashes)
    .filter((name) => /\.record$/.test(name));

/** The JSON output without the fields that depend on timing. */
function timeless(): object {
  const { eventsPerSecond, virtualPerReal, ...rest } = campaignDocumentSchema.parse(
    JSON.parse(sandbox.stdout),
  );
  expect(eventsPerSecond * virtualPerReal).toBeGreaterThan(0);
  return rest;
}

/** Presses Ctrl-C once the given number of runs has begun, counting the repeats of failures. */
function pressAtRun(wanted: number): void {
  const before = bench.runs.length;
  sandbox.onYield = () => {
    if (bench.runs.length - before === wanted) sandbox.pressCtrlC();
  };
}

describe('an interrupted campaign', () => {
  it('resumes where it stopped, and gives the same JSON output as an uninterrupted one', async () => {
    await run('--seeds', '1..20', '--json');
    const whole = timeless();
    for (const stop of [1, 3, 4, 5, 12, 19]) {
      pressAtRun(stop);
      expect(await run('--seeds', '1..20', '--json')).toBe(130);
      expect(records()).toHaveLength(1);
      sandbox.onYield = () => undefined;
      const { seeds } = campaignDocumentSchema.parse(JSON.parse(sandbox.stdout));
      bench.runs.length = 0;
      expect(await run('--seeds', '1..20', '--json', '--resume')).toBe(1);
      // The last run may be repeated if Ctrl-C came before its files were written.
      expect(bench.runs[0]?.seed).toBeGreaterThanOrEqual(seeds.done);
      expect(timeless()).toEqual(whole);
      expect(records()).toEqual([]);
    }
  });

  it('gives the same result however often it is interrupted, with any number of workers', async () => {
    await run('--seeds', '1..40', '--json');
    const whole = timeless();
    await fc.assert(
      fc.property(
        fc.scheduler(),
        fc.array(fc.record({ jobs: fc.integer({ min: 1, max: 4 }), stop: fc.integer({ min: 1, max: 25 }) }), {
          maxLength: 4,
        }),
        async (scheduler, stops) => {
          sandbox.startThreads = fakeThreads(sandbox.host(), bench, scheduler);
          const resumed = async (jobs: number): Promise<void> => {
            await scheduler.waitFor(run('--seeds', '1..40', '--json', '--resume', '--jobs', String(jobs)));
          };
          for (const { jobs, stop } of stops) {
            let begun = 0;
            bench.outcome = (seed) => {
              if ((begun += 1) === stop) sandbox.pressCtrlC();
              return resultOf(seed, Number(seed) % 3 === 0);
            };
            await resumed(jobs);
          }
          bench.outcome = (seed) => resultOf(seed, Number(seed) % 3 === 0);
          await resumed(2);
          expect(timeless()).toEqual(whole);
        },
      ),
      { numRuns: 20, seed: 1 },
    );
  });

  it('prints how to resume, and the seed at which it resumes', async () => {
    pressAtRun(10);
    await run('--seeds', '1..20');
    const [record = ''] = records();
    expect(sandbox.stdout).toContain(`\nThe same command with --resume resumes from here (${record}).\n`);
    sandbox.onYield = () => undefined;
    await run('--seeds', '1..20', '--resume');
    expect(sandbox.stdout).toMatch(/^resuming after \d+ runs with seed \d+ \(reports\/out\/chaos-campaign-/);
    await run('--seeds', '1..20', '--resume');
    expect(sandbox.stdout).toMatch(/^nothing to resume at reports\/out\/.*: starting at seed 1\n/);
  });

  it('keeps its record aside if the same campaign starts over, and can still be resumed', async () => {
    pressAtRun(10);
    await run('--seeds', '1..20');
    const [record = ''] = records();
    sandbox.onYield = () => undefined;
    const seeds = async (...argv: string[]): Promise<unknown> => {
      bench.runs.length = 0;
      expect(await run('--seeds', '1..20', '--json', '--no-shrink', ...argv)).toBe(1);
      return bench.runs[0]?.seed;
    };
    expect(await seeds()).toBe(1);
    expect(sandbox.stderr).toBe(
      `starting over: the progress of an earlier run of this campaign is kept in ${record}.old\n`,
    );
    renameSync(join(sandbox.directory, `${record}.old`), join(sandbox.directory, record));
    expect(await seeds('--resume')).toBeGreaterThan(5);
    expect(await seeds()).toBe(1);
    expect(sandbox.stderr).toBe('');
  });

  it('keeps a second record aside if it starts over and is interrupted again', async () => {
    const endings: string[] = [];
    for (const stop of [10, 8, 6, 4]) {
      pressAtRun(stop);
      expect(await run('--seeds', '1..20', '--json')).toBe(130);
      endings.push(/\.record(\.old\d*)\n/.exec(sandbox.stderr)?.[1] ?? '');
    }
    expect(endings).toEqual(['', '.old', '.old2', '.old3']);
    const [record = ''] = records();
    const done = ['', '.old3', '.old2', '.old'].map((ending) => {
      const [, content = ''] = readFileSync(join(sandbox.directory, record + ending), 'utf8').split('\n');
      return (JSON.parse(content) as { state: { done: number } }).state.done;
    });
    expect(done).toEqual(done.toSorted((a, b) => a - b));
    expect(new Set(done).size).toBe(4);
  });

  it('saves its record while it runs, in case the process is killed', async () => {
    sandbox.tickMs = 100;
    const seen = new Set<number>();
    bench.outcome = (seed) => {
      if (records().length > 0) seen.add(Number(seed));
      return resultOf(seed, false);
    };
    await run('--seeds', '1..30');
    expect(seen.size).toBeGreaterThan(5);
    expect(records()).toEqual([]);
  });

  it('runs no seed again if it was killed while it shrank a failure', async () => {
    bench.shrinks = 3;
    bench.outcome = (seed) => resultOf(seed, seed === 2);
    const [out, atKill] = [join(sandbox.directory, 'reports/out'), join(sandbox.directory, 'at-kill')];
    sandbox.onYield = () => {
      if (sandbox.stderr.includes('shrinking') && !existsSync(atKill))
        cpSync(out, atKill, { recursive: true });
    };
    await run('--seeds', '1..20');
    sandbox.onYield = () => undefined;
    rmSync(out, { recursive: true });
    renameSync(atKill, out);
    bench.runs.length = 0;

    expect(await run('--seeds', '1..20', '--resume')).toBe(1);

    expect(sandbox.stdout).toMatch(/^VIOLATED {2}chaos: 20 runs[^]*shrunk to/m);
    expect(new Set(bench.runs.map(({ seed }) => seed))).toEqual(new Set([2]));
    expect(records()).toEqual([]);
  });

  it('counts the time that it ran before the interruption', async () => {
    sandbox.tickMs = 10;
    pressAtRun(6);
    await run('--for', '1s', '--json');
    const before = bench.runs.length;
    sandbox.onYield = () => undefined;
    await run('--for', '1s', '--json', '--resume');
    const stopped = bench.runs.length;
    bench.runs.length = 0;
    await run('--for', '1s', '--json');
    expect(before).toBe(6);
    expect(Math.abs(bench.runs.length - stopped)).toBeLessThan(5);
  });
});

describe('shards that share an output folder', () => {
  const shard = (part: string, seeds = '1..40'): Promise<number> =>
    run('--seeds', seeds, '--shard', part, '--out', 'results', '--resume');

  beforeEach(async () => {
    bench.outcome = (seed) => resultOf(seed, false);
    pressAtRun(5);
    await shard('1/2');
    sandbox.onYield = () => undefined;
  });

  it("ignore each other's records", async () => {
    expect(await shard('2/2')).toBe(0);
    expect(sandbox.stdout).toContain('nothing to resume');
    expect(await shard('1/2')).toBe(0);
    expect(sandbox.stdout).toContain('resuming after');
  });

  it('refuse their own record with other options, and that of another number of shards', async () => {
    expect(await shard('1/2', '1..60')).toBe(2);
    expect(await shard('2/3')).toBe(2);
  });
});

describe('--resume is refused, with exit code 2,', () => {
  beforeEach(async () => {
    pressAtRun(10);
    await run('--seeds', '1..20', '--nodes', '3');
    sandbox.onYield = () => undefined;
  });

  const problem = async (...argv: string[]): Promise<string> => {
    expect(await run(...argv, '--resume', '--json')).toBe(2);
    return errorDocumentSchema.parse(JSON.parse(sandbox.stdout)).error.message;
  };

  it('if options differ, and says which', async () => {
    expect(await problem('--seeds', '1..30', '--nodes', '5')).toMatch(
      /^--resume: reports\/out\/chaos-campaign-\w+\.record belongs to another campaign: --seeds was 1\.\.20, and is 1\.\.30; --nodes was 3, and is 5\n/,
    );
    expect(await problem('--seeds', '1..20')).toContain(': --nodes was 3, and is not given');
  });

  it('if the code differs', async () => {
    sandbox.codeDigest = '0123456789abcdef';
    expect(await problem('--seeds', '1..20', '--nodes', '3')).toContain(
      '--resume: the code of Lockstep has changed (it was c0de00000000c0de, and is 0123456789abcdef) since ',
    );
  });

  it('if the scenario has changed', async () => {
    bench.scenarioDigest = 'another';
    expect(await problem('--seeds', '1..20', '--nodes', '3')).toContain(
      '--resume: the content of the scenario or the configuration has changed since ',
    );
  });

  it('if the record is damaged', async () => {
    const path = join(sandbox.directory, records()[0] ?? '');
    const text = readFileSync(path, 'utf8');
    for (const damaged of [text.replace('"done":', '"done":1'), text.slice(0, -9), '', '{}\n{}\n']) {
      writeFileSync(path, damaged);
      expect(await problem('--seeds', '1..20', '--nodes', '3')).toMatch(
        /is not a progress file .* or is corrupt/,
      );
    }
  });

  it('but not if only the number of jobs differs', async () => {
    expect(await run('--seeds', '1..20', '--nodes', '3', '--resume', '--jobs', '1', '--quiet')).toBe(1);
  });
});

describe('a record', () => {
  const tally = { state: () => ({}) } as never;
  const recordOf = (changes = {}): CampaignRecord =>
    new CampaignRecord({ ...CAMPAIGN, ...changes }, bench.open('chaos', CAMPAIGN), sandbox.host());

  it.each([
    [{ untilReached: true }, '--until-reached was given'],
    [{ untilFailure: true }, '--until-failure was given'],
    [{ upgradeFrom: 'v1' }, '--upgrade-from was v1'],
    [{ shard: { number: 1, of: 2 } }, '--shard was 1/2'],
    [{ forMs: 5 }, '--for was 5 ms'],
    [{ durationMicros: 5000 }, '--duration was 5 ms'],
  ])('names the option that only the latest other campaign had: %j', (changes, difference) => {
    const older = recordOf({ nodes: 3 });
    for (const record of [older, recordOf(changes)]) record.write(tally, 0, {});
    utimesSync(join(sandbox.directory, older.shown), 1, 1);
    expect(() => recordOf().read()).toThrow(`another campaign: ${difference}, and is not given`);
  });

  it('is saved every 2 s, until it is closed', () => {
    const record = recordOf();
    expect([1999, 2000, 3999, 4000].filter((ms) => record.saveIfDue(tally, ms, {}))).toEqual([2000, 4000]);
    record.close(tally, 4500, {});
    record.write(tally, 9000, {});
    expect(record.read()?.elapsedMs).toBe(4500);
  });

  it('distinguishes a missing file from an unreadable one', () => {
    const record = recordOf();
    expect(record.read()).toBeNull();
    expect(record.setAside()).toBeNull();
    mkdirSync(join(sandbox.directory, record.shown), { recursive: true });
    expect(() => record.read()).toThrow('cannot read');
  });
});
