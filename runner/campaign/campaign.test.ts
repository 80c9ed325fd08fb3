import { expect, it } from 'vitest';
import { FakeBackend, exercising, resultOf } from '../../cli/testing/fake-backend.ts';
import { STALE_CAMPAIGN_NOTE } from '../../reports/index.ts';
import type { CampaignRequest } from '../backend/run-request.ts';
import { NO_METER, NO_PROGRESS } from '../host/progress.ts';
import { CAMPAIGN, temporarySandbox } from '../testing/scripted-campaign.ts';
import { runCampaign } from './campaign.ts';
import { runsByThreads } from './workers/runs-by-threads.ts';

/** Campaigns of the seeds 3 to 7 in one folder. Seed 5 reaches the only coverage goal, and seed 6 fails. */
function campaigns(scenario = {}) {
  const sandbox = temporarySandbox();
  const fake = new FakeBackend();
  const id = fake.properties()[0]?.id ?? '';
  fake.hasNoStates = true;
  fake.required = [id];
  fake.outcome = (seed) => exercising(resultOf(seed, seed === 6), id, Number(seed === 5));
  const backend: Pick<FakeBackend, 'open'> = {
    open: (...given) => ({ ...fake.open(...given), ...scenario }),
  };
  /** If `lastSeed` is given, Ctrl-C is pressed when the seeds up to it are counted. */
  return async (changes: Partial<CampaignRequest>, lastSeed?: number) => {
    const seen = { notes: [] as string[], plan: {}, setup: {}, from: NaN };
    const progress: typeof NO_PROGRESS = {
      ...NO_PROGRESS,
      notes: (lines = []) => void seen.notes.push(...lines),
      work: (plan) => ((seen.plan = plan), NO_METER),
    };
    const request = { ...CAMPAIGN, from: 3, to: 7, ...changes };
    const result = await runCampaign(
      request,
      { ...sandbox.host(), progress },
      backend,
      {},
      async (course) => {
        const { from, to } = course.seeds;
        Object.assign(seen, { from, setup: course.setup });
        const source = await runsByThreads({ ...course, seeds: { from, to: lastSeed ?? to } }, backend);
        return {
          count: () => source.count().finally(() => lastSeed !== undefined && sandbox.pressCtrlC()),
          explainFailures: (summary) => Promise.resolve(summary),
          close: () => source.close(),
        };
      },
    );
    return { ...result, ...seen };
  };
}

it.each([
  [{}, 7, false],
  [{ untilReached: true }, 5, true],
  [{ untilFailure: true }, 6, true],
])('with %j, Ctrl-C cuts a campaign short only before seed %i', async (changes, last, atMost) => {
  const run = campaigns();
  expect(await run(changes, 2)).toMatchObject({ isCutShort: true, record: null, notes: [] });
  expect(await run(changes, last - 1)).toMatchObject({ isCutShort: true, plan: { total: 5, atMost } });
  expect(await run({ ...changes, resume: true }, last)).toMatchObject({
    isCutShort: false,
    record: null,
    shardFile: null,
    from: last,
    notes: [expect.stringContaining(`resuming after ${last - 3} runs with seed ${last} `)],
  });
});

it('resumes a queued campaign by itself, and starts over if its scenario has changed', async () => {
  const scenario = { digest: 'old' };
  const run = campaigns(scenario);
  const queued = { queue: {} as never, to: null };
  expect(await run(queued, 3)).toMatchObject({ isCutShort: true, plan: { total: null } });
  expect(await run(queued, 4)).toMatchObject({ from: 4, notes: [expect.stringMatching(/^resuming/)] });
  scenario.digest = 'new';
  const { from, notes } = await run({ ...queued, resume: true }, 3);
  expect(from).toBe(3);
  expect(notes[0]).toMatch(/^starting over: the content .*\.old$/);
});

it('needs a coverage goal only for --until-reached', async () => {
  const run = campaigns({ required: [] });
  await expect(run({ untilReached: true })).rejects.toThrow('has no required property');
  expect((await run({ to: 3 })).summary).not.toHaveProperty('page');
});

it('warns of a stale scenario, except in a gate', async () => {
  const run = campaigns({ stored: { recordedSimulator: 'old', simulator: 'new' } });
  expect((await run({ to: 3 })).notes).toEqual(STALE_CAMPAIGN_NOTE);
  expect((await run({ to: 3, gate: {} as never })).notes).toEqual([]);
});

it('gives the workers a known bug and an old release only if they are requested', async () => {
  const [run, options] = [campaigns(), { mutant: 'bug', upgradeFrom: 'v1' }];
  expect((await run({ to: 3, ...options })).setup).toMatchObject(options);
  expect(Object.keys((await run({ to: 3 })).setup).filter((key) => key in options)).toEqual([]);
});
