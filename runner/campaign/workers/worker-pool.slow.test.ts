import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FakeBackend, resultOf } from '../../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { campaignDocumentSchema, errorDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { fakeThreads } from '../../testing/fake-threads.ts';
import { WorkerTasks } from './worker-tasks.ts';
import * as fc from 'fast-check';

/** The outcome of a campaign: its exit code, its JSON output, and the files that it wrote. */
interface Came {
  readonly code: number;
  readonly document: object;
  readonly files: readonly string[];
}

/** Runs a campaign with the given number of workers, which finish in the order that the scheduler decides. */
async function campaign(
  jobs: number,
  scheduler: fc.Scheduler,
  arrange: (bench: FakeBackend, sandbox: Sandbox) => void,
  ...argv: string[]
): Promise<Came> {
  const sandbox = new Sandbox();
  const bench = new FakeBackend();
  try {
    sandbox.startThreads = (options) => {
      expect(options.size).toBe(jobs);
      return fakeThreads(sandbox.host(), bench, scheduler)(options);
    };
    arrange(bench, sandbox);
    let code = -1;
    const running = sandbox.run(bench, '--jobs', String(jobs), '--json', ...argv).then((it) => (code = it));
    await scheduler.waitFor(running);
    const files = readdirSync(sandbox.directory, { recursive: true, encoding: 'utf8' });
    const all = files.filter((path) => /\.\w+$/.test(path)).sort();
    const { eventsPerSecond, virtualPerReal, ...document } = JSON.parse(sandbox.stdout) as Record<
      string,
      unknown
    >;
    expect(typeof eventsPerSecond).toBe(typeof virtualPerReal);
    return { code, document, files: all };
  } finally {
    sandbox.remove();
  }
}

describe('a campaign with several workers', () => {
  it('has the same result as with one worker, in any order', async () => {
    const failing = fc.uniqueArray(fc.integer({ min: 1, max: 40 }), { maxLength: 12 });
    await fc.assert(
      fc.property(fc.scheduler(), fc.integer({ min: 2, max: 5 }), failing, async (s, jobs, failed) => {
        const arrange = (bench: FakeBackend): void => {
          bench.outcome = (seed) => resultOf(seed, failed.includes(Number(seed)));
        };
        const many = await campaign(jobs, s, arrange, '--seeds', '1..40');
        const alone = await campaign(1, s, arrange, '--seeds', '1..40');
        expect(many).toEqual(alone);
        expect(many.files).toHaveLength(2 * Math.min(5, failed.length));
      }),
      { numRuns: 25, seed: 1 },
    );
  });

  it('aborts at the same seed with the same error as with one worker', async () => {
    const fault = fc.integer({ min: 1, max: 30 });
    await fc.assert(
      fc.property(fc.scheduler(), fault, fault, fc.boolean(), async (s, first, second, differs) => {
        const arrange = (bench: FakeBackend): void => {
          const asked = new Map<number, number>();
          bench.outcome = (seed) => {
            const times = (asked.get(Number(seed)) ?? 0) + 1;
            asked.set(Number(seed), times);
            if (!differs && (seed === first || seed === second)) throw new Error(`boom in ${seed}`);
            const hash = String(differs && seed === first ? times : 0).padStart(16, '0');
            return { ...resultOf(seed, seed === first || seed === second), hash };
          };
        };
        const many = await campaign(3, s, arrange, '--seeds', '1..30');
        const alone = await campaign(1, s, arrange, '--seeds', '1..30');
        expect(many.code).toBe(differs ? 3 : 5);
        const { error } = errorDocumentSchema.parse(many.document);
        expect(error.message).toContain(`seed ${differs ? first : Math.min(first, second)} of chaos`);
        expect({ ...many, files: [] }).toEqual({ ...alone, files: [] });
      }),
      { numRuns: 25, seed: 1 },
    );
  });

  it('reports the seeds before the first unfinished one on Ctrl-C', async () => {
    await fc.assert(
      fc.property(fc.scheduler(), fc.integer({ min: 1, max: 60 }), async (s, when) => {
        let made = 0;
        const arrange = (bench: FakeBackend, sandbox: Sandbox): void => {
          bench.outcome = (seed) => {
            made += 1;
            if (made === when) sandbox.pressCtrlC();
            return resultOf(seed, false);
          };
        };
        const { code, document } = await campaign(3, s, arrange, '--seeds', '1..5000');
        expect(code).toBe(130);
        const { seeds, hash } = campaignDocumentSchema.parse({
          eventsPerSecond: 0,
          virtualPerReal: 0,
          ...document,
        });
        expect(seeds.done).toBeLessThanOrEqual(made);
        if (seeds.done === 0) return;
        const calm = (bench: FakeBackend): void => {
          bench.outcome = (seed) => resultOf(seed, false);
        };
        const alone = await campaign(1, s, calm, '--seeds', `1..${seeds.done}`);
        expect(hash).toBe((alone.document as { hash: string }).hash);
      }),
      { numRuns: 25, seed: 1 },
    );
  });

  it('exits with code 2 before any worker starts if the scenario cannot be opened', async () => {
    const s = (await fc.sample(fc.scheduler(), { numRuns: 1, seed: 1 }))[0];
    if (s === undefined) throw new Error('there is one');
    const { code, document } = await campaign(
      2,
      s,
      () => undefined,
      '--seeds',
      '1..9',
      '--scenario',
      'chaso',
    );
    expect(code).toBe(2);
    expect(errorDocumentSchema.parse(document).error.kind).toBe('scenario');
  });

  it('starts no more workers than there are seeds, by default one for each processor', async () => {
    const sandbox = new Sandbox();
    sandbox.processors = 8;
    const sizes: number[] = [];
    sandbox.startThreads = ({ size }) => {
      sizes.push(size);
      throw new Error('no worker is free');
    };
    expect(await sandbox.run(new FakeBackend(), '--seeds', '1..100')).toBe(5);
    expect(await sandbox.run(new FakeBackend(), '--seeds', '1..3', '--jobs', '4')).toBe(5);
    expect(await sandbox.run(new FakeBackend(), '--seeds', '7..7', '--jobs', '4')).toBe(0);
    expect(sizes).toEqual([8, 3]);
    sandbox.remove();
  });
});

it('a thread refuses to run if the scenario has changed since the campaign began', async () => {
  const sandbox = new Sandbox();
  const bench = new FakeBackend();
  const yieldNow = (): Promise<void> => Promise.resolve();
  const changes = { nodes: null, durationMicros: null, config: null, properties: null };
  const setup = { scenario: './mine.yaml', changes, digest: bench.scenarioDigest, out: 'out', rerun: [] };
  expect(new WorkerTasks(setup, sandbox.host(), bench, yieldNow)).toBeDefined();
  bench.scenarioDigest = 'changed';
  expect(() => new WorkerTasks(setup, sandbox.host(), bench, yieldNow)).toThrow('./mine.yaml changed while');
  const { runs } = await new WorkerTasks(
    { ...setup, digest: 'changed' },
    sandbox.host(),
    bench,
    yieldNow,
  ).runs({
    from: 1,
    to: 2,
  });
  expect(runs).toHaveLength(2);
  sandbox.remove();
});
