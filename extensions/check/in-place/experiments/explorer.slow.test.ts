import { expect, it, vi } from 'vitest';
import { LabError } from '../../experiments/lab/lab-error.ts';
import { Budget } from '../budget/budget.ts';
import { NOTHING_ACCEPTED, ROUTES, check, sending } from '../testing/check-in-memory.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { inVirtualTime } from '../testing/virtual-time.ts';
import { Explorer } from './explorer.ts';
import { InPlaceLab } from './in-place-lab.ts';
import type { Observation } from './observation.ts';
import { ProbeAgenda } from './probe-agenda.ts';
import { WatchedData } from './watched-data.ts';

const LIKE = 'POST /likes';

it(
  'does not charge the time of a confirmation',
  inVirtualTime(async () => {
    const report = await check(sending(LIKE, 'POST /visits'), { forMs: 900, isSinglePass: true });
    expect(report.realMs).toBeGreaterThan(900);
    expect(report.checkedRoutes).toEqual([LIKE, 'POST /visits']);
  }),
);

it.each([
  [false, 1],
  [true, 2],
])(
  'tries a confirmation (it fails: %s) %i times',
  inVirtualTime(async (fails, attempts) => {
    const waits = vi.spyOn(InPlaceLab.prototype, 'leaveSecond');
    const labs = waits.mock.contexts as InPlaceLab[];
    const routes: MemoryRoutes = {
      likes: (context) => (fails && labs.at(-1)?.isConfirming === true ? 401 : ROUTES.likes(context)),
    };
    const { unproven } = await check(sending(LIKE, LIKE, LIKE), {}, { routes });
    expect(new Set(labs).size).toEqual(attempts);
    expect(unproven.length).toEqual(Number(fails));
  }),
);

it(
  'tries a skipped probe again with later requests',
  inVirtualTime(async () => {
    let requests = 0;
    const routes: MemoryRoutes = {
      visits(context) {
        requests += Number(context.copy === null);
        return requests === 1 && context.service.copies.length > 1 ? 401 : ROUTES.visits(context);
      },
    };
    expect(await check(sending('POST /visits', 'POST /visits'), {}, { routes })).toMatchObject({
      checkedRoutes: ['POST /visits'],
      unchecked: [],
    });
  }),
);

it.each([
  [[true], 1],
  [[true, false], 0],
])(
  "only races requests inside a test's transaction: %j leaves %i gaps",
  inVirtualTime(async (requests, gaps) => {
    const report = await check(async (service) => {
      for (const isShared of requests) {
        vi.spyOn(WatchedData.prototype, 'leaveEndedTransaction').mockImplementation(function (
          this: WatchedData,
        ) {
          if (isShared)
            this.shared = { obstacleOf: () => null, isAborted: () => false, save() {}, rollBack() {} };
        });
        await service.send(LIKE);
      }
    });
    expect(report.findings[0].cause).toContain("the tests' own transaction");
    expect(report.partlyChecked.filter(({ reason }) => reason.includes('no interruption'))).toHaveLength(
      gaps,
    );
    expect(report.probes).toEqual({ done: gaps === 1 ? 1 : 3, skipped: 0, left: 0 });
  }),
);

it(
  'reports a service that does not recover from a fault, and says that it stops looking for leaks',
  inVirtualTime(async () => {
    let leakedAt = Infinity;
    const routes: MemoryRoutes = {
      visits({ query, service }) {
        const { calls } = service.agent;
        if (leakedAt < Infinity && !calls.includes('releaseConnections', leakedAt))
          return new Promise(() => undefined);
        return query('update visits set n = n + 1').catch(() => {
          leakedAt = calls.length;
          return 500;
        });
      },
    };
    const { findings, notes } = await check(sending('POST /visits'), {}, { routes });
    expect(findings.map(({ kind }) => kind)).toEqual(['no-recovery']);
    expect(notes[0]).toEqual(expect.stringContaining('leaks'));
  }),
);

/** An explorer whose visits are never run. `visits` counts how many of some equal requests get one. */
function idleExplorer() {
  const explorer = new Explorer({
    accepted: NOTHING_ACCEPTED,
    budget: new Budget({ forMs: Infinity, maxExperiments: null, isSinglePass: false }, () => 0),
    shard: null,
    only: null,
    changes: null,
    directory: '.',
    onProgress() {},
    isStopped: () => false,
  });
  const observe = (changes: Partial<Observation> = {}, action = 'pay') =>
    explorer.observe(explorer, {
      request: { method: 'POST', path: `/orders/${action}`, headers: {}, body: '' },
      declaredRoute: 'POST /orders/:action',
      status: 200,
      before: {},
      changed: ['a', 'b'],
      writeShapes: ['insert', 'update'],
      sharesTransaction: false,
      obstacle: null,
      ...changes,
    });
  const visits = (...given: Parameters<typeof observe>): number =>
    Array.from({ length: 6 }, () => observe(...given)).filter((visit) => visit !== null).length;
  return { explorer, observe, visits };
}

it.each([
  [{ changed: ['b', 'a'] }, 'pay', 0],
  [{ changed: ['a'] }, 'pay', 4],
  [{ changed: ['a'], obstacle: 'too large' }, 'pay', 0],
  [{ changed: [] }, 'pay', 0],
  [{ sharesTransaction: true }, 'pay', 4],
  [{ writeShapes: ['delete'] }, 'pay', 0],
  [{ writeShapes: ['delete'] }, 'cancel', 4],
  [{ writeShapes: ['update', 'insert', 'update'] }, 'cancel', 0],
])('after four visits of one kind, requests with %j to %s get %i more', (changes, action, expected) => {
  const { explorer, visits } = idleExplorer();
  expect({ first: visits(), afterChange: visits(changes, action) }).toEqual({
    first: 4,
    afterChange: expected,
  });
  expect(explorer.requests).toBe(12);
});

it.each([
  [false, 'beginCatchUpPass', { before: 3, after: 0 }],
  [false, 'beginFinalPass', { before: 3, after: 4 }],
  [true, 'beginFinalPass', { before: 2, after: 0 }],
] as const)(
  'visits a kind (obstructed: %s) again before and after %s: %j',
  (isObstructed, begin, expected) => {
    const { explorer, observe, visits } = idleExplorer();
    const first = observe();
    if (isObstructed) first?.skip('no replay');
    const before = visits();
    explorer[begin]();
    expect({ before, after: visits() }).toEqual(expected);
  },
);

it(
  'plans probes after four successful and four refused requests of a route',
  inVirtualTime(async () => {
    const open = vi.spyOn(ProbeAgenda.prototype, 'open').mockReturnValue([]);
    let requests = 0;
    const routes: MemoryRoutes = {
      likes: (context) => (context.copy === null && (requests += 1) > 6 ? 409 : ROUTES.likes(context)),
    };
    await check(sending(...Array<string>(12).fill(LIKE)), { isSinglePass: true }, { routes });
    expect(open.mock.calls.map(([kind]) => kind.steps.length)).toEqual([1, 2, 3, 4, 4, 4, 4, 4]);
  }),
);

it('reports a survey that the lab cannot run as a gap, and passes on any other error', async () => {
  const { explorer, observe } = idleExplorer();
  const failingLab = (error: Error) =>
    new Proxy({} as InPlaceLab, {
      get(_lab, key) {
        if (key === 'experiments') return 7;
        throw error;
      },
    });
  await observe()?.run(failingLab(new LabError('no copy')));
  expect(explorer.coverage.gaps).toEqual([{ route: 'POST /orders/:action', reason: 'no copy' }]);
  expect(explorer.options.budget.experiments).toBe(0);
  await expect(observe()?.run(failingLab(new Error('a bug')))).rejects.toThrow('a bug');
});
