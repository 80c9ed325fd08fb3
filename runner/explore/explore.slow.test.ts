import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { openSystem } from '../system/system-backend.ts';
import { asLoaded } from '../testing/loaded-system.ts';
import { temporarySandbox } from '../testing/scripted-campaign.ts';
import { serveTasks } from '../threads/thread-pool.ts';
import { resultOf, searchVerdict } from '../../reports/index.ts';
import { explore } from './explore.ts';
import type { ExploreRequest } from './explore.ts';
import { SEARCH_JOB } from './search-threads.ts';

const REQUEST: ExploreRequest = {
  scenario: './counter.ts',
  bounds: { requests: 4 },
  seed: 1,
  properties: null,
  mutant: null,
  out: 'out',
  reduces: false,
  strategy: 'breadth',
  depth: 99,
  forMs: 60_000,
  memoryBytes: 900 * 2 ** 20,
  jobs: 1,
};

/** Searches two counters of requests. Each task in the main thread takes `taskMs`. */
async function explored(
  changes: Partial<ExploreRequest>,
  { taskMs = 0, limit = Infinity, isEdited = false, interrupts = false, definition = {} } = {},
) {
  const counter = { timers: [], start: () => 0, step: (count: number) => count + 1 };
  const system = defineSystem({
    nodes: { a: counter, b: counter },
    requests: { a: ['add'], b: ['add'] },
    faults: [],
    duration: 5 * SECOND,
    recovery: SECOND,
    properties: [always<number>('small', (world) => (world.state('a') ?? 0) <= limit)],
    ...definition,
  });
  const sandbox = temporarySandbox();
  const seen = { now: 5000, pools: 0, destroyed: 0 };
  sandbox.onYield = () => void (interrupts ? sandbox.pressCtrlC() : (seen.now += taskMs));
  sandbox.startThreads = ({ data }) => {
    const run = serveTasks(data as never, [SEARCH_JOB], { host, backend });
    seen.pools += 1;
    return Promise.resolve({ run, destroy: () => Promise.resolve(void (seen.destroyed += 1)) });
  };
  const host = { ...sandbox.host(), clock: () => seen.now };
  const loaded = () => asLoaded(system, 'counter', String(isEdited && seen.pools));
  const backend: SimulationBackend = {
    backendFor: () => Promise.resolve(backend),
    open: (_path, options) => openSystem({ loaded: loaded(), scenario: null }, options, host),
  } as Partial<SimulationBackend> as SimulationBackend;
  const report = await explore({ ...REQUEST, ...changes }, host, backend);
  return { ...report, verdict: resultOf(searchVerdict(report)), seen };
}

it('starts threads after a second, if they fit, and finds the same states with them', async () => {
  const alone = await explored({ jobs: 8 });
  // There are 15 ways to divide at most four requests between two counters.
  expect(alone).toMatchObject({
    verdict: 'passed',
    ending: 'complete',
    progress: { states: 15 },
    threads: 1,
    lacksMemoryForThreads: false,
    isNarrowed: false,
    checked: ['small'],
    unchecked: [],
    failedSeed: null,
  });
  const { progress } = alone;
  expect(await explored({ jobs: 2 }, { taskMs: 600 })).toMatchObject({
    progress,
    threads: 2,
    realMs: 1200,
    lacksMemoryForThreads: false,
    seen: { pools: 1, destroyed: 1 },
  });
  expect(await explored({ jobs: 2, memoryBytes: 2 ** 28 }, { taskMs: 600 })).toMatchObject({
    progress,
    threads: 1,
    lacksMemoryForThreads: true,
    seen: { pools: 0 },
  });
});

it.each([
  [{ depth: 2 }, {}, { ending: 'depth', verdict: 'passed' }],
  [{ forMs: 1200 }, { taskMs: 600 }, { ending: 'time', realMs: 1200 }],
  [{}, { interrupts: true }, { verdict: 'interrupted', neverReached: null }],
  [{ properties: ['no-crash'], bounds: { crashes: 0 } }, {}, { verdict: 'passed', checked: [] }],
  [
    { bounds: { requests: 1 }, mutant: 'bug' },
    { limit: 1 },
    {
      verdict: 'violated',
      neverReached: null,
      failedSeed: {
        property: 'small',
        rerun: expect.stringContaining('--system ./counter.ts --mutant bug') as unknown,
      },
    },
  ],
])('ends a search with %j and %j', async (changes, options, expected) => {
  expect(await explored(changes, options)).toMatchObject(expected);
});

it.each([
  [{ bounds: { crashes: 1 } }, 'no node of counter can crash'],
  [{ bounds: { timers: { unknown: 1 } } }, 'unknown'],
  [{ properties: ['no-storm'] }, '--properties names none'],
  [{ jobs: 2 }, 'was changed during the search'],
])('refuses %j', async (changes, message) => {
  await expect(explored(changes, { taskMs: 1000, isEdited: true })).rejects.toThrow(message);
});

it.each([
  [null, 'scenario.yaml'],
  ['bug', 'scenario.yaml --mutant bug'],
])('writes a violating order as a scenario, with the known bug %s', async (mutant, ending) => {
  const { failure, ...report } = await explored({ mutant }, { limit: 1 });
  expect(report).toMatchObject({ verdict: 'violated', failedSeed: null, neverReached: null });
  expect(failure).toMatchObject({
    file: 'out/counter-explored/scenario.yaml',
    report: {
      rerun: expect.stringMatching(`--scenario out/counter-explored/${ending}$`) as unknown,
      files: { trace: expect.stringMatching(/^out.counter-explored/) as unknown },
      result: { violation: { property: 'small' } },
    },
  });
});

it('calls a search vacuous if an invariant had nothing to check', () => {
  const report = { progress: { found: null, neverExercised: ['small'] }, failedSeed: null, unchecked: [] };
  expect(searchVerdict(report as never).outcome).toBe('vacuous');
});

it('accepts a bound on crashes if nodes can crash', async () => {
  const { bounds } = await explored(
    { bounds: { crashes: 1 } },
    { interrupts: true, definition: { faults: ['crash'] } },
  );
  expect(bounds.crashes).toBe(1);
});

it('refuses a step that reads the real clock', async () => {
  const a = { timers: [], start: () => 0, step: () => Math.sign(Date.now()) };
  await expect(explored({}, { definition: { nodes: { a, b: a } } })).rejects.toMatchObject({
    kind: 'nondeterminism',
    message: expect.stringMatching(/^Date.now.* is called/) as unknown,
  });
});
