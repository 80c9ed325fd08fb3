import { describe, expect, it } from 'vitest';
import { wideEntries } from '../check-report.ts';
import { checkVerdict, unusedEntries } from '../check-verdict.ts';
import type { CheckReport } from '../check-report.ts';
import { NOTHING_ACCEPTED, ROUTES, check, sending } from './testing/check-in-memory.ts';
import type { Tests } from './testing/check-in-memory.ts';
import { INITIAL_VALUES } from './testing/memory-service.ts';
import type { MemoryRoutes } from './testing/memory-service.ts';
import { inVirtualTime } from './testing/virtual-time.ts';

const VISIT = 'update visits set n = n + 1';
const LIKES_RACE = 'race POST /likes (likes)';
const repeated = (count: number, line: string): string[] => Array.from({ length: count }, () => line);

function summaryOf({
  findings,
  minor,
  unproven,
  checkedRoutes,
  partlyChecked,
  unchecked,
  probes,
  experiments,
}: CheckReport): string {
  return [
    ...findings.map(({ id }) => `major: ${id}`),
    ...minor.map(({ id }) => `minor: ${id}`),
    ...unproven.map((id) => `unproven: ${id}`),
    `checked: ${checkedRoutes.join(', ') || 'nothing'}`,
    ...[...partlyChecked, ...unchecked].map(({ route, reason }) => `gap in ${route}: ${reason}`),
    `probes: ${probes.done} done, ${probes.skipped} skipped, ${probes.left} left; ${experiments} experiments`,
  ].join('\n');
}

describe('the findings', () => {
  const shop = sending('GET /report', 'POST /orders', 'POST /orders', 'POST /likes', 'POST /visits');

  it(
    'are the bugs of the service, and the tests see only their own writes',
    inVirtualTime(async () => {
      const report = await check(shop);
      expect(summaryOf(report)).toMatchInlineSnapshot(`
      "major: race POST /likes (likes)
      major: race POST /orders (sold)
      major: half-done POST /orders
      checked: POST /likes, POST /orders, POST /visits
      probes: 6 done, 0 skipped, 0 left; 85 experiments"
    `);
      expect(report).toMatchObject({
        requests: 5,
        cutShort: undefined,
        shard: null,
        unprovenRoutes: [],
        backgroundTables: [],
        warnings: ['a role remains'],
        notes: [expect.stringContaining('only the simulation')],
      });
      expect(report.passes.map(({ database }) => [database.values, database.counter])).toEqual([
        [{ stock: 0, sold: 1, visits: 1, likes: 1 }, 4],
      ]);
      const race = report.findings.find(({ id }) => id === LIKES_RACE);
      expect(race.repeat).toContain(`check --in-place --only '${LIKES_RACE}' -- npm test`);
      expect(race.cause).toBeUndefined();
      expect(report.passes[0].agent.calls).toContain('findSources true');
    }),
  );

  it(
    'are limited to one by --only, which then stops',
    inVirtualTime(async () => {
      const report = await check(shop, { only: LIKES_RACE, isDisposable: true, allowedHosts: ['a', 'b'] });
      expect(summaryOf(report)).toMatchInlineSnapshot(`
      "major: race POST /likes (likes)
      checked: POST /likes
      probes: 1 done, 0 skipped, 0 left; 21 experiments"
    `);
      expect(report.findings[0].repeat).toContain('--in-place --disposable --allow-host a,b --only');
    }),
  );

  it(
    'include a crash, which --only looks for in every route',
    inVirtualTime(async () => {
      const tests = sending('POST /likes', 'POST /fragile');
      const report = await check(tests);
      expect(summaryOf(report)).toMatchInlineSnapshot(`
      "major: race POST /likes (likes)
      major: crash (broken)
      checked: POST /fragile, POST /likes
      probes: 4 done, 0 skipped, 0 left; 46 experiments"
    `);
      const only = report.ids.find((id) => id.startsWith('crash '));
      expect(await check(tests, { only })).toMatchObject({ ids: [only], minor: [], unproven: [] });
    }),
  );

  it(
    'include a crash in requests in sequence',
    inVirtualTime(async () => {
      const routes: MemoryRoutes = {
        async orders({ query, service }) {
          await query('update visits set n = n + 1');
          if ((await query('select n from visits')) > INITIAL_VALUES.visits + 1)
            service.handler.crashed({ error: 'broken', mechanism: 'an uncaught exception' });
          return 201;
        },
      };
      expect((await check(sending('POST /orders'), {}, { routes })).ids).toEqual(['crash (broken)']);
    }),
  );

  it(
    'leave the check incomplete if a crash does not appear again',
    inVirtualTime(async () => {
      const routes: MemoryRoutes = {
        async orders({ query, service }) {
          await query('update visits set n = n + 1');
          if (service.copies.length === 2)
            service.handler.crashed({ error: 'broken', mechanism: 'an uncaught exception' });
          return 201;
        },
      };
      expect((await check(sending('POST /orders'), {}, { routes })).omissions).toEqual([
        expect.objectContaining({ id: 'unproven crash (broken)' }),
      ]);
    }),
  );

  it(
    'include what lies behind a crash, once that is accepted',
    inVirtualTime(async () => {
      const routes: MemoryRoutes = {
        async move({ query, service }) {
          try {
            for (const table of ['stock', 'sold'])
              for (const sql of ['begin', `update ${table} set n = n + 1`, 'commit']) await query(sql);
            return 200;
          } catch {
            service.handler.crashed({ error: 'broken', mechanism: 'an uncaught exception' });
            return 500;
          }
        },
      };
      const checkWith = (accept: string[]) =>
        check(sending('POST /move'), { accepted: { ...NOTHING_ACCEPTED, accept } }, { routes });
      expect(await checkWith([])).toMatchObject({
        ids: ['crash (broken)'],
        partlyChecked: [{ reason: expect.stringContaining('a crash to fix or accept') as string }],
      });
      expect(await checkWith(['crash (broken)'])).toMatchObject({
        ids: ['half-done POST /move'],
        partlyChecked: [],
      });
    }),
  );

  it(
    'include a crash in a new route, although one with the same error is accepted',
    inVirtualTime(async () => {
      const routes = { fragile: ROUTES['fragile'], brittle: ROUTES['fragile'] };
      const checkWith = (accept: string[], ...lines: string[]) =>
        check(sending(...lines), { accepted: { ...NOTHING_ACCEPTED, accept } }, { routes });
      const entries = (await checkWith([], 'POST /fragile')).findings.flatMap(({ causeIds }) => causeIds);

      expect((await checkWith(entries, 'POST /fragile', 'POST /brittle')).findings).toMatchObject([
        { causeIds: ['crash in POST /brittle (broken)'] },
      ]);
    }),
  );

  it(
    'leave the check incomplete if an entry names a crash only by its error, and name unused entries',
    inVirtualTime(async () => {
      const accept = ['crash (broken)', 'race POST /gone (likes)'];
      const report = await check(sending('POST /fragile'), { accepted: { ...NOTHING_ACCEPTED, accept } });

      expect(checkVerdict(report).outcome).toBe('incomplete');
      expect(wideEntries(report)).toEqual([
        { entry: accept[0], causeIds: ['crash in POST /fragile (broken)'] },
      ]);
      expect(unusedEntries(report)).toEqual([accept[1]]);
    }),
  );

  it(
    'name a lost update once, although two routes share its table',
    inVirtualTime(async () => {
      expect(summaryOf(await check(sending('POST /add/likes', 'POST /visits', 'POST /likes', 'POST /likes'))))
        .toMatchInlineSnapshot(`
      "major: race POST /likes (likes)
      checked: POST /add/likes, POST /likes, POST /visits
      probes: 9 done, 0 skipped, 0 left; 71 experiments"
    `);
    }),
  );

  it(
    'leave out what is accepted or ignored',
    inVirtualTime(async () => {
      const report = await check(sending('POST /likes', 'POST /visits', 'POST /likes'), {
        accepted: { ...NOTHING_ACCEPTED, accept: [LIKES_RACE], ignore: ['visits'] },
      });
      expect(summaryOf(report)).toMatchInlineSnapshot(`
      "checked: POST /likes
      probes: 3 done, 0 skipped, 0 left; 24 experiments"
    `);
      expect(report.accepted).toEqual([LIKES_RACE]);
    }),
  );

  it.each<[string, MemoryRoutes[string], string[]]>([
    ['dropped if a second run is correct', ({ query }) => query('update likes set n = n + 1'), []],
    ['unproven if a second run is impossible', () => 401, [LIKES_RACE]],
  ])(
    'are %s',
    inVirtualTime(async (_name, later, unproven) => {
      // A confirmation begins in the next second.
      const nextSecond = Date.now() + 1000;
      const routes: MemoryRoutes = {
        likes: (context) => (Date.now() < nextSecond ? ROUTES.likes(context) : later(context)),
      };
      expect(await check(sending('POST /likes'), {}, { routes })).toMatchObject({
        ids: [],
        unproven,
        unprovenRoutes: unproven.map(() => 'POST /likes'),
      });
    }),
  );

  it(
    'are divided between shards',
    inVirtualTime(async () => {
      const tests = sending('POST /likes', 'POST /visits');
      const whole = await check(tests);
      const [a, b] = [
        await check(tests, { shard: { number: 1, of: 2 } }),
        await check(tests, { shard: { number: 2, of: 2 } }),
      ];
      expect([...a.ids, ...b.ids]).toEqual(whole.ids);
      expect(a.probes.done + b.probes.done).toBe(whole.probes.done);
      expect(a.shard.probesElsewhere).toEqual(b.probes.done);
      expect(b.shard.probesElsewhere).toEqual(a.probes.done);
    }),
  );
});

describe('a limit', () => {
  const MISSING_TEST = expect.stringContaining(
    'add a test in which one request succeeds, and the next gets',
  ) as string;
  /** The tests sell some of the stock, and are then refused. If some is left, they empty it themselves. */
  function checkLimit({ stock, sold, status }: Record<'stock' | 'sold' | 'status', number>) {
    const routes: MemoryRoutes = {
      sell: async ({ query }) =>
        (await query('select n from stock')) <= 0 ? status : query('update stock set n = n + -1'),
    };
    const tests: Tests = async (service) => {
      service.database.values['stock'] = stock;
      await sending(...repeated(sold, 'POST /sell'))(service);
      service.database.values['stock'] = 0;
      await service.send('POST /sell');
    };
    return check(tests, {}, { routes });
  }

  it(
    'makes the check incomplete if no two requests compete for it',
    inVirtualTime(async () => {
      const report = await checkLimit({ stock: 9, sold: 1, status: 409 });
      expect(report).toMatchObject({
        ids: [],
        partlyChecked: [{ route: 'POST /sell', reason: MISSING_TEST }],
      });
      expect(checkVerdict(report).outcome).toBe('incomplete');
    }),
  );

  it.each([400, 410, 423])(
    'is a possible one if the status is %i, which no earlier request need have caused',
    inVirtualTime(async (status) => {
      const report = await checkLimit({ stock: 9, sold: 1, status });
      expect(report.possibleLimits).toEqual([{ route: 'POST /sell', reason: MISSING_TEST }]);
      expect(checkVerdict(report).outcome).toBe('incomplete');
    }),
  );

  it.each([1, 7])(
    'is raced if the tests reach it with request %i',
    inVirtualTime(async (stock) => {
      expect(await checkLimit({ stock, sold: stock, status: 409 })).toMatchObject({
        ids: ['race POST /sell (stock)'],
        partlyChecked: [],
      });
    }),
  );
});

describe('a middleware', () => {
  it(
    'does not make a route unrepeatable by its noise',
    inVirtualTime(async () => {
      let requests = 0;
      const routes: MemoryRoutes = {
        async likes(context) {
          if (context.path !== '/likes') return 404;
          await ROUTES.likes(context);
          // Every other request renews its session.
          if ((requests += 1) % 3 === 0)
            await context.query('update visits set n = 7', { isOfMiddleware: true });
        },
      };
      expect(await check(sending('POST /likes'), {}, { routes })).toMatchObject({
        ids: [LIKES_RACE],
        unchecked: [],
        partlyChecked: [],
        uncompared: ['visits.n'],
      });
    }),
  );
});

describe('the routes', () => {
  it(
    'have a reason if they are not checked',
    inVirtualTime(async () => {
      const report = await check(async (service) => {
        await sending(
          ...repeated(5, 'POST /once'),
          'POST /pay',
          'POST /twice',
          'POST /forbidden',
          'DELETE /report',
          'GET /report',
        )(service);
        await service.send('POST /visits', { foreignServer: 'queue:5672' });
        await service.send('POST /likes', null);
      });
      expect(summaryOf(report)).toMatchInlineSnapshot(`
      "checked: nothing
      gap in DELETE /report: none of its requests changed any data
      gap in POST /forbidden: none of its requests succeeded (403)
      gap in POST /likes: its response is a stream, or has not ended
      gap in POST /once: recorded with 200, replayed with 401; the test's own request succeeded, so a stub may work only once (let it serve every call), or the service keeps state in its memory
      gap in POST /pay: recorded with 200, replayed with 502; a connection to the bank is blocked during experiments
      gap in POST /twice: it fails on its own (401); the test's own request succeeded, so a stub may work only once (let it serve every call), or the service keeps state in its memory
      gap in POST /visits: it uses the server at queue:5672, which must not get its copies
      probes: 0 done, 2 skipped, 0 left; 10 experiments"
    `);
      expect(report.requests).toBe(12);
      // Three requests are replayed, each from a new address and then from that of the tests.
      expect(report.passes[0].copies.slice(0, 8).map(({ path, client }) => [path, client === null])).toEqual([
        ...[false, true, false, true, false, true].map((isOwn) => ['/once', isOwn]),
        ['/pay', false],
        ['/twice', false],
      ]);
    }),
  );

  it(
    "get copies from the tests' address if their sessions are bound to it",
    inVirtualTime(async () => {
      const { checkedRoutes, passes } = await check(sending('POST /bound'));
      expect(checkedRoutes).toEqual(['POST /bound']);
      expect(passes[0].copies.filter(({ client }) => client !== null)).toHaveLength(1);
    }),
  );

  it(
    'get experiments after their first four requests, and again for other writes',
    inVirtualTime(async () => {
      const hasCopies: boolean[] = [];
      const report = await check(async (service) => {
        for (const table of [...repeated(5, 'likes'), 'visits']) {
          await service.send(`POST /add/${table}`, { pattern: '/add/:table' });
          hasCopies.push(service.copies.splice(0).length > 0);
        }
      });
      expect(hasCopies).toEqual([true, true, true, true, false, true]);
      expect(summaryOf(report)).toMatchInlineSnapshot(`
      "checked: POST /add/:table
      probes: 7 done, 0 skipped, 0 left; 31 experiments"
    `);
    }),
  );

  it(
    'get the remaining interleavings of a long request after the best ones',
    inVirtualTime(async () => {
      const routes: MemoryRoutes = {
        async long({ query }) {
          for (const sql of repeated(14, VISIT)) await query(sql);
        },
      };
      expect(summaryOf(await check(sending('POST /long'), { only: 'race POST /long (visits)' }, { routes })))
        .toMatchInlineSnapshot(`
      "checked: POST /long
      probes: 2 done, 0 skipped, 0 left; 19 experiments"
    `);
    }),
  );

  it(
    "are compared without the keys of a queue's worker, but with the other keys of its Redis",
    inVirtualTime(async () => {
      const routes: MemoryRoutes = {
        async jobs({ query, service }) {
          await query(VISIT);
          await service.database
            .connect(service.workspace, { kind: 'redis' })
            .query('update redis.jobs set n = n + 1 -- jobs:1');
          await query(`update redis.likes set n = ${(await query('select n from redis.likes')) + 1}`);
        },
      };
      const report = await check(
        async (service) => {
          Object.assign(service.database.values, { 'redis.jobs': 0, 'redis.likes': 0 });
          await service.send('POST /jobs');
        },
        {},
        { routes },
      );
      expect(report.backgroundTables).toEqual(['redis.jobs']);
      expect(report.ids).toContain('race POST /jobs (redis.likes)');
    }),
  );

  it(
    'share a budget: first races come first, and a final pass divides the rest',
    inVirtualTime(async () => {
      const summaries: string[] = [];
      for (const limits of [
        { maxExperiments: 8 },
        { forMs: 1 },
        { maxExperiments: 30 },
        { maxExperiments: 30, isSinglePass: true },
      ]) {
        const report = await check(
          sending('POST /add/sold', 'POST /add/sold', 'PUT /add/likes', 'POST /visits'),
          limits,
        );
        summaries.push(
          `${Object.entries(limits).flat().join(' ')}; passes: ${report.passes.length}\n${summaryOf(report)}`,
        );
      }
      expect(summaries.join('\n\n')).toMatchInlineSnapshot(`
        "maxExperiments 8; passes: 1
        checked: POST /add/sold, PUT /add/likes
        gap in POST /add/sold: the budget of experiments ran out
        gap in PUT /add/likes: the budget of experiments ran out
        gap in POST /visits: the budget of experiments ran out
        probes: 2 done, 0 skipped, 3 left; 8 experiments

        forMs 1; passes: 1
        checked: nothing
        gap in POST /add/sold: the time ran out
        gap in POST /visits: the time ran out
        gap in PUT /add/likes: the time ran out
        probes: 0 done, 0 skipped, 3 left; 1 experiments

        maxExperiments 30; passes: 2
        major: repeat PUT /add/likes
        checked: POST /add/sold, POST /visits, PUT /add/likes
        gap in POST /add/sold: the budget of experiments ran out
        gap in POST /visits: the budget of experiments ran out
        probes: 5 done, 0 skipped, 2 left; 41 experiments

        maxExperiments 30 isSinglePass true; passes: 1
        major: repeat PUT /add/likes
        checked: POST /add/sold, POST /visits, PUT /add/likes
        gap in POST /add/sold: the budget of experiments ran out
        gap in POST /visits: the budget of experiments ran out
        probes: 5 done, 0 skipped, 2 left; 38 experiments"
      `);
    }),
  );
});
