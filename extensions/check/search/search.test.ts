import { describe, expect, it } from 'vitest';
import type { Step } from '../experiments/flow/step.ts';
import type { Survey } from '../experiments/probes/survey.ts';
import { NEVER_CHANGED, OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../check-report.ts';
import { routesOf } from '../shard.ts';
import type { SearchSettings } from './search.ts';
import {
  NOTHING_ACCEPTED,
  findingOf,
  plannedOf,
  scriptedSearch,
  stepOf,
  surveyOf,
} from './testing/scripted-search.ts';
import type { Script } from './testing/scripted-search.ts';

const [A, B] = [stepOf('POST /a'), stepOf('POST /b')];
const MANY = [...'ghijklmnopqrstuvwxyz'].flatMap((name) => [
  stepOf(`POST /${name}`),
  stepOf(`PATCH /${name}`),
]);
const FAILED = { done: null, failure: { message: 'it exits', notes: ['its log'] } };
const surveyed = (rest: Partial<Survey>) => ({ done: { result: surveyOf(rest) } });
const background = () => ({ done: { result: { tables: ['jobs'], uncompared: [] } } });

async function searched(steps: readonly Step[], script?: Script, settings?: Partial<SearchSettings>) {
  const { search, tasks } = scriptedSearch(script, settings);
  await search.run(steps);
  const probes = tasks.flatMap((task) => (task.kind === 'probe' ? task.probe : []));
  const names = probes.map((probe) =>
    [probe.kind, ...routesOf(probe), probe.part, probe.instances].join(' ').trim(),
  );
  return { search, tasks, probes, names, report: search.results.report(search.dispatcher.whyLeft) };
}

describe('the order of probes', () => {
  it.each([null, 1000])('is breadth first, with a budget of %s experiments', async (maxExperiments) => {
    const script: Script = {
      background,
      survey: () => surveyed({ writes: ['items'], changed: ['items', 'jobs'] }),
      probe: ({ probe: { kind, part, subjects } }) => ({
        done: {
          result: { skipped: null, hasRest: kind === 'race' && part === 'best' && subjects.length === 1 },
        },
      }),
    };
    const { names, probes, report } = await searched([A, B], script, {
      maxExperiments,
      accepted: { ...NOTHING_ACCEPTED, ignore: ['views'] },
    });
    expect(names).toEqual([
      'race POST /a best',
      'race POST /b best',
      'break POST /a best',
      'break POST /b best',
      'race POST /a POST /b best',
      'race POST /a rest',
      'race POST /b rest',
      'race POST /a POST /b best',
    ]);
    expect(probes.map(({ ignore }) => ignore)).toEqual(probes.map(() => ['views', 'jobs']));
    expect(report).toMatchObject({
      checkedRoutes: ['POST /a', 'POST /b'],
      unchecked: [],
      partlyChecked: [],
      probes: { done: 8, skipped: 0, left: 0 },
    });
  });

  it('puts a second kind of a route after the faults of the first', async () => {
    const { names } = await searched([A, B, { ...A, changed: ['db other'] }]);
    expect(names.map((name) => name.replace(/ POST| best/g, ''))).toEqual([
      'race /a',
      'race /b',
      'break /a',
      'break /b',
      'race /a',
      'break /a',
    ]);
  });

  it('begins before all routes of a large service have been replayed', async () => {
    const { tasks } = await searched(MANY);
    expect(tasks.map(({ kind }) => kind[0]).join('')).toMatch(/^sbs{24}p{24}s{16}p{56}$/);
  });

  it('is divided among shards, without a gap or an overlap', async () => {
    const all = (await searched(MANY)).names;
    const shards = await Promise.all(
      [1, 2, 3].map((number) => searched(MANY, {}, { shard: { number, of: 3 } })),
    );
    expect(shards.flatMap(({ names }) => names).sort()).toEqual(all.sort());
    for (const { names, search, report } of shards) {
      expect(search.elsewhere).toBe(all.length - names.length);
      expect(report.probes.left).toBe(0);
    }
  });
});

describe('a request that the service serializes in memory', () => {
  const serialized = (...harms: number[]): Script => ({
    probe: ({ probe }) => ({
      done: { result: { skipped: null, needsTwoInstances: probe.kind === 'race' } },
      findings: harms.map((harm) => findingOf('race a', harm)),
    }),
  });

  it('is raced on two instances, unless it has a major finding', async () => {
    const { names, report } = await searched([A], serialized(0));
    expect(names).toEqual(['race POST /a best', 'break POST /a best', 'race POST /a best 2']);
    expect(report.partlyChecked).toEqual([]);
    expect((await searched([A], serialized(0, 50))).names).toHaveLength(2);
  });

  it('is checked only in part if the service cannot run twice', async () => {
    const { names, report } = await searched([A], serialized(), { allowsTwoInstances: false });
    expect(names).toHaveLength(2);
    expect(report.partlyChecked).toEqual([
      { route: 'POST /a', reason: expect.stringContaining('two instances') as unknown },
    ]);
  });
});

describe('a route that is not checked', () => {
  const withLogin = { request: { ...A.request, login: stepOf('POST /login').request } };
  it.each<[string | null, Partial<Step>, Partial<Survey>]>([
    ['none of its requests succeeded (422)', { status: 422 }, {}],
    ['its replay fails with TypeError', {}, { crash: 'TypeError' }],
    ['its replay fails with TypeError; it overlapped', { caveat: 'it overlapped' }, { crash: 'TypeError' }],
    [
      'it changes only jobs, which also changes without requests',
      {},
      { changed: ['jobs'], writes: ['jobs'] },
    ],
    ['its replay changes nothing, or only what is not compared', {}, { changed: ['jobs'] }],
    [
      'its replay changes nothing, or only what is not compared',
      { changed: [] },
      { changed: [], writes: ['items'] },
    ],
    [NEVER_CHANGED, stepOf('PUT /a', { changed: [] }), { changed: [] }],
    [null, { changed: [] }, { changed: ['jobs'] }],
    ['recorded with 200, replayed with 500 no such row', {}, { status: 500, body: 'no such\n  row\n' }],
    ['recorded with 200, replayed with 401; it overlapped', { caveat: 'it overlapped' }, { status: 401 }],
    [
      'recorded with 200, replayed with 500, after a server has replied with an error',
      {},
      { status: 500, serverError: 'an error' },
    ],
    ['recorded with 200, replayed with 401', { reads: [] }, { status: 401 }],
    [
      'recorded with 200, replayed with 403; if the tests stub the login, use --in-place, or write a flow that logs in',
      {},
      { status: 403 },
    ],
    ['recorded with 200, replayed with 302', withLogin, { status: 302 }],
    [
      'recorded with 200, replayed with 302; its login, POST /login, was replayed with 400',
      withLogin,
      { status: 302, failedLogin: 400 },
    ],
  ])('has the reason: %s', async (expected, step, survey) => {
    const { report, names } = await searched([{ ...A, ...step }], {
      background,
      survey: () => surveyed(survey),
    });
    expect(report.unchecked.map(({ reason }) => reason)).toEqual(expected === null ? [] : [expected]);
    expect(names).toEqual([]);
  });

  it.each(['survey', 'probe'])('has the failure of its %s as the reason', async (kind) => {
    const { report } = await searched([A], { [kind]: () => FAILED });
    expect(report.unchecked).toEqual([{ route: 'POST /a', reason: 'it exits' }]);
  });

  it('has had three of its requests replayed, and the first gives the reason', async () => {
    const replayedWith = (...statuses: number[]) =>
      searched(
        statuses.map((status) => ({ ...A, request: { ...A.request, body: String(status) } })),
        { survey: ({ step }) => surveyed({ status: Number(step.request.body) }) },
      );
    expect((await replayedWith(500, 501, 502, 200)).report.unchecked).toEqual([
      { route: 'POST /a', reason: 'recorded with 200, replayed with 500' },
    ]);
    const { probes, report } = await replayedWith(500, 501, 200);
    expect(probes.map(({ subjects }) => subjects[0].request.body)).toEqual(['200', '200']);
    expect(report.partlyChecked).toEqual([]);
  });
});

describe('the budget', () => {
  it.each([
    [{ forMs: 3 }, OUT_OF_TIME],
    [{ maxExperiments: 3 }, OUT_OF_EXPERIMENTS],
  ])('%j suffices for two replays and one probe', async (budget, reason) => {
    const { report, search } = await searched([A, B], {}, budget);
    expect(report).toMatchObject({
      partlyChecked: [{ route: 'POST /a', reason }],
      unchecked: [{ route: 'POST /b', reason }],
      probes: { done: 1, skipped: 0, left: 3 },
    });
    expect(search.dispatcher.experiments).toBe(3);
    expect(search.dispatcher.hasBudget).toBe(false);
  });

  it.each([{ forMs: 0 }, { maxExperiments: 0 }, { forMs: 0, maxExperiments: 9 }])(
    '%j does not limit the preparation',
    async (budget) => {
      const { tasks, search } = await searched([A], { background }, budget);
      expect(tasks.map(({ kind }) => kind)).toEqual(['survey', 'background']);
      expect(search.background.tables).toEqual(['jobs']);
      expect(search.dispatcher.hasBudget).toBe(false);
    },
  );

  it.each([
    [2, 34],
    [100, 20],
  ])('of 40 ms leaves time for two proofs: starts of %i ms allow %i tasks', async (startMs, count) => {
    const updates: unknown[] = [];
    const progress = { update: (state: unknown) => void updates.push(state), end() {} };
    const { search } = scriptedSearch({ background: () => ({ startMs }) }, { forMs: 40, progress });
    search.results.record(plannedOf('POST /a'), null, [findingOf('race a', 1), findingOf('race b', 1)]);
    await search.run(MANY);
    expect(updates.at(-1)).toEqual({ done: count, failures: 2, elapsedMs: count });
  });

  it('is gone after Ctrl-C', async () => {
    const { tasks, search } = await searched([A], {}, { isStopped: () => true });
    expect(tasks).toEqual([]);
    expect(search.dispatcher.hasBudget).toBe(false);
  });
});

it('fails if the flow fails or the service never starts, but not if it fails later while idle', async () => {
  const error = { kind: 'system', ...FAILED.failure };
  await expect(scriptedSearch({ flow: () => FAILED }).search.runFlow(null)).rejects.toMatchObject(error);
  await expect(searched([A], { background: () => FAILED })).rejects.toMatchObject(error);
  expect((await searched([A], { background: () => ({ ...FAILED, startMs: 5 }) })).names).toHaveLength(2);
});

it.each([
  ['recording', { startsAt: 0, variables: { KEY: 'k' }, routes: ['POST /api/a'] }],
  ['flow', { startsAt: 77, variables: {}, routes: ['POST /a'] }],
])('probes the steps of a %s with %j', async (source, expected) => {
  const { search, tasks } = scriptedSearch(
    { flow: () => ({ done: { result: { steps: [A], endsAt: 77 } } }) },
    { accepted: { ...NOTHING_ACCEPTED, prefix: '/api' } },
  );
  await search.run(source === 'flow' ? await search.runFlow(null) : [A], { KEY: 'k' });
  const { startsAt, variables } = tasks.at(-1) ?? {};
  expect({ startsAt, variables, routes: search.results.report('').checkedRoutes }).toEqual(expected);
});

it.each<[Partial<Step>, number]>([
  [{}, 1],
  [{ reads: ['log'] }, 1],
  [{ reads: [] }, 0],
  [{ status: 500 }, 0],
])('takes a table for a log unless a successful request reads it: %j', async (rest, major) => {
  const finding = findingOf('race a', 0, { ifRead: { tables: ['log'], finding: findingOf('race a', 70) } });
  const { search } = await searched([A, stepOf('GET /log', { changed: [], ...rest })], {
    survey: ({ step }) => surveyed({ reads: step.request.method === 'GET' ? ['log'] : [] }),
    probe: () => ({ findings: [finding] }),
  });
  expect(search.results.major).toHaveLength(major);
});

it.each([
  [['items'], []],
  [
    ['items', 'jobs'],
    [
      {
        route: 'POST /a',
        reason: 'it writes jobs, which also changes without requests (to accept that, list it under ignore)',
      },
    ],
  ],
])(
  'checks a route that writes %j only in part if one of them is not compared',
  async (written, partlyChecked) => {
    const survey = () => surveyed({ written, changed: ['items', 'jobs'] });
    const { report } = await searched([A], { background, survey });
    expect(report).toMatchObject({ checkedRoutes: ['POST /a'], partlyChecked });
  },
);
