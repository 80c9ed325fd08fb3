import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MINUTE, SECOND, answersInTheEnd, defineSystem, httpClient } from '../../../../exports/index.ts';
import type { AnswersOptions } from '../../../../exports/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';

const STUCK = 'A request is stuck until a later one arrives.';

/** How a pool starts its next waiter after a failure. All but `never` are correct. */
const WAKE_UPS = {
  never: '',
  'at once': 'next();',
  'by a timer': 'setTimeout(next, 20_000);',
  'by an unreferenced timer': 'setTimeout(next, 20_000).unref();',
  'by a signal': 'AbortSignal.timeout(20_000).addEventListener("abort", next);',
  'after a response': 'fetch("http://backend/slow").catch(() => {}).then(next);',
  'after a callback': 'callBack().then(next);',
};

/** Calls that are meant to wait. `release` ends their wait. */
const WAITS = {
  'long poll': `let polls = [];
    export const wait = () => new Promise((resolve) => polls.push(resolve));
    export const release = () => void polls.splice(0).forEach((resolve) => resolve());`,
  lock: semaphore(1),
  semaphore: semaphore(12),
};

function semaphore(size: number): string {
  return `let free = ${size};
    const waiters = [];
    export const wait = () => new Promise((resolve) => (free > 0 ? ((free -= 1), resolve()) : waiters.push(resolve)));
    export const release = () => void (waiters.length > 0 ? waiters.shift()() : (free = Math.min(${size}, free + 1)));`;
}

interface Pool {
  readonly size: number;
  readonly wakeUp: keyof typeof WAKE_UPS;
  /** Further code of its program. */
  readonly beside?: string;
}

/** A program with a pool of connections to a backend. Its `work` is also served over HTTP. */
const appWith = ({ size, wakeUp, beside = '' }: Pool) =>
  programWith(`import http from 'node:http';
    import { setTimeout as sleep } from 'node:timers/promises';
    const queue = [], callbacks = [];
    let used = 0;
    const get = (path) => new Promise((resolve, reject) =>
      http.get('http://backend' + path, { agent: false }, (response) => resolve(response.resume())).on('error', reject));
    async function callBack() {
      while (!(await get('/call-back').catch(() => false))) await sleep(1000);
      await new Promise((resolve) => callbacks.push(resolve));
    }
    function next() {
      if (used === ${size} || queue.length === 0) return;
      const { resolve, reject } = queue.shift();
      used += 1;
      get('/').then(() => { used -= 1; resolve(); next(); }, (error) => { used -= 1; reject(error); ${WAKE_UPS[wakeUp]} });
    }
    export const work = () => new Promise((resolve, reject) => { queue.push({ resolve, reject }); next(); });
    http.createServer(({ url }, response) => {
      if (url === '/work') work().then(() => response.end(), () => response.writeHead(503).end());
      else response.end(void callbacks.splice(0).forEach((resolve) => resolve()));
    }).listen(80);
    ${beside}`);

const backend = () =>
  programWith(`import http from 'node:http';
    const callBack = () => http.get('http://app/done', { agent: false }, (response) => response.resume()).on('error', () => setTimeout(callBack, 1000));
    http.createServer(({ url }, response) => {
      if (url === '/call-back') setTimeout(callBack, 20_000);
      if (url === '/slow') setTimeout(() => response.end(), 20_000);
      else response.end();
    }).listen(80);`);

function systemWith(pool: Pool, calls: readonly string[] = [], options: AnswersOptions = {}) {
  return defineSystem({
    nodes: { app: appWith(pool), backend: backend() },
    requests: { app: ['work', ...calls].map((call) => ({ call })) },
    properties: [answersInTheEnd(options)],
  });
}

const callsAt = (seconds: number, call: string, count = 1) =>
  Array.from({ length: count }, () => ({ at: seconds * SECOND, node: 'app', body: { call } }));

/** The backend refuses connections from second 5 to second 7. */
const OUTAGE = {
  faults: [
    {
      at: 5 * SECOND,
      fault: { kind: 'crash', node: 'backend', signal: 'SIGKILL', stays: 'down', for: 2 * SECOND },
    },
  ],
  span: { chaos: 2 * MINUTE, recovery: MINUTE, maxRecovery: 30 * MINUTE },
};

const strandedWarnings = ({ findings = [] }: Awaited<ReturnType<typeof observedRun>>) =>
  findings.filter(({ kind }) => kind === 'stranded-request');

const pools = fc.record({
  size: fc.integer({ min: 1, max: 4 }),
  wakeUp: fc.constantFrom('never', ...(Object.keys(WAKE_UPS) as Pool['wakeUp'][])),
});

it('fails exactly if a failure leaves a caller in the queue of a pool', async () => {
  const runs = fc.record({
    pool: pools,
    callers: fc.integer({ min: 1, max: 7 }),
    laterAt: fc.integer({ min: 15, max: 100 }),
    seed: fc.nat(1000),
  });
  const verdicts = new Set();
  await fc.assert(
    fc.property(runs, async ({ pool, callers, laterAt, seed }) => {
      const requests = [...callsAt(1, 'work'), ...callsAt(5.1, 'work', callers), ...callsAt(laterAt, 'work')];
      const network = { latency: '1ms..2ms', loss: 0 };
      const system = defineSystem({
        nodes: { app: appWith(pool), backend: backend() },
        requests: { app: [{ call: 'work' }] },
        network,
      });
      const run = await observedRun(system, { ...OUTAGE, seed, requests });
      const isLost = pool.wakeUp === 'never' && callers > pool.size;
      verdicts.add(isLost);
      expect(run.violation?.message).toBe(isLost ? STUCK : undefined);
      expect(strandedWarnings(run)).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
  expect(verdicts.size).toBe(2);
});

it.each(Object.entries(WAITS))(
  'leaves a %s undecided unless it is declared, and still finds a bug beside it',
  async (_name, beside) => {
    const waits = [...callsAt(10, 'wait', 13), ...callsAt(20, 'release', 13)];
    const requests = [
      ...waits,
      ...callsAt(1, 'work'),
      ...callsAt(5.1, 'work', 3),
      ...callsAt(30, 'work'),
    ].sort((a, b) => a.at - b.at);
    const outcomeOf = async (wakeUp: Pool['wakeUp'], mayWait: readonly string[]) => {
      const system = systemWith({ size: 1, wakeUp, beside }, ['wait', 'release'], { mayWait });
      const run = await observedRun(system, { ...OUTAGE, requests });
      return {
        stuck: run.violation?.seen.split(' ', 1)[0],
        isUndecided: run.properties.some(({ remedy }) => remedy?.includes('mayWait')),
      };
    };
    expect(await outcomeOf('at once', [])).toEqual({ stuck: undefined, isUndecided: true });
    expect(await outcomeOf('at once', ['wait'])).toEqual({ stuck: undefined, isUndecided: false });
    expect(await outcomeOf('never', [])).toMatchObject({ stuck: 'work()' });
    expect(await outcomeOf('never', ['wait'])).toMatchObject({ stuck: 'work()' });
  },
);

/** The seeds from 1 to 12 that fail, with their messages. */
async function failuresOf(system: ReturnType<typeof defineSystem>) {
  const failures = new Map<number, string>();
  for (let seed = 1; seed <= 12; seed += 1) {
    const { violation } = await observedRun(system, { seed });
    if (violation !== null) failures.set(seed, violation.message);
  }
  return failures;
}

it.each(Object.entries(WAITS))('default seeds pass a declared %s', async (_name, beside) => {
  const system = systemWith({ size: 2, wakeUp: 'at once', beside }, ['wait', 'release'], {
    mayWait: ['wait'],
  });
  expect(await failuresOf(system)).toEqual(new Map());
});

it('default seeds pass a long poll that the final requests end', async () => {
  const system = systemWith({ size: 2, wakeUp: 'at once', beside: WAITS['long poll'] }, ['wait'], {
    ask: 'release',
  });
  expect((await failuresOf(system)).has(6)).toBe(false);
});

it.each(['at once', 'by a timer', 'after a response'] as const)(
  'default seeds pass a pool that wakes its waiters %s',
  async (wakeUp) => {
    expect(await failuresOf(systemWith({ size: 10, wakeUp }))).toEqual(new Map());
  },
);

it('the seeds with sparse traffic find the bug even beside an interval, which could end any wait', async () => {
  const beside = 'setInterval(() => {}, 10_000);';
  const failures = await failuresOf(systemWith({ size: 10, wakeUp: 'never', beside }));
  expect(failures.get(6) ?? failures.get(12)).toBe('A request never gets a response.');
});

it.each([
  ['never', true],
  ['at once', false],
] as const)(
  'default seeds follow an HTTP request into a pool that wakes its waiters %s',
  async (wakeUp, fails) => {
    const system = defineSystem({
      nodes: { app: appWith({ size: 10, wakeUp }), backend: backend(), users: httpClient() },
      requests: { users: [{ url: 'http://app/work' }] },
    });
    expect(new Set((await failuresOf(system)).values())).toEqual(new Set(fails ? [STUCK] : []));
  },
);
