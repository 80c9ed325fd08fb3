import { expect, it, vi } from 'vitest';
import { ROUTES, check, sending } from '../testing/check-in-memory.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { inVirtualTime } from '../testing/virtual-time.ts';
import { InPlaceLab } from './in-place-lab.ts';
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
    expect([new Set(labs).size, unproven.length]).toEqual([attempts, Number(fails)]);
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
    expect([findings.map(({ kind }) => kind), notes[0]]).toEqual([
      ['no-recovery'],
      expect.stringContaining('leaks'),
    ]);
  }),
);
