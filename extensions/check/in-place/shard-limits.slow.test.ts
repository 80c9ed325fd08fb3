import { expect, it } from 'vitest';
import { gapsOf } from '../check-report.ts';
import { checkVerdict } from '../check-verdict.ts';
import { check, sending } from './testing/check-in-memory.ts';
import type { Tests } from './testing/check-in-memory.ts';
import type { MemoryRoutes } from './testing/memory-service.ts';
import { inVirtualTime } from './testing/virtual-time.ts';

const routes: MemoryRoutes = {
  sell: async ({ query }) =>
    (await query('select n from stock')) <= 0 ? 409 : query('update stock set n = n + -1'),
  clear: ({ query }) => query('update stock set n = 0'),
};

/** Checks tests that begin with a large stock and end with an empty one, as a whole and in three shards. */
async function checkDivided(...lines: string[]) {
  const tests: Tests = async (service) => {
    service.database.values['stock'] = 9;
    await sending(...lines)(service);
    service.database.values['stock'] = 0;
    await service.send('POST /sell');
  };
  const whole = await check(tests, {}, { routes });
  const shards = [];
  for (const number of [1, 2, 3]) shards.push(await check(tests, { shard: { number, of: 3 } }, { routes }));
  return { whole, shards };
}

it(
  'reports a limit that lacks a test in one shard',
  inVirtualTime(async () => {
    const { whole, shards } = await checkDivided('POST /sell');
    expect(gapsOf(whole)).toMatchObject([{ route: 'POST /sell' }]);
    expect(shards.flatMap(gapsOf)).toEqual(gapsOf(whole));
    expect(shards.map((shard) => checkVerdict(shard).outcome)).toContain('incomplete');
  }),
);

it(
  'does not report a limit for which the race of another shard competes, and counts that race once',
  inVirtualTime(async () => {
    const { whole, shards } = await checkDivided('POST /sell', 'POST /clear');
    expect([whole, ...shards].flatMap(gapsOf)).toEqual([]);
    expect(shards.flatMap(({ ids }) => ids)).toEqual(whole.ids);
    expect(shards.reduce((sum, { probes }) => sum + probes.done, 0)).toBe(whole.probes.done);
  }),
);
