import { describe, expect, it } from 'vitest';
import type { Refusal } from '../experiments/probes/refusal.ts';
import { OUT_OF_EXPERIMENTS } from '../check-report.ts';
import { isInShard, routesOf } from '../shard.ts';
import type { CheckShard } from '../shard.ts';
import { plannedOf, scriptedSearch, stepOf, surveyOf } from './testing/scripted-search.ts';

const [BOOK, CLOSE] = ['POST /book', 'POST /close'];
const STEPS = [stepOf(BOOK), stepOf(CLOSE), stepOf(BOOK, { status: 409, changed: [] })];
const FULL: Refusal = { key: '409 select', status: 409, tables: ['items'], isCertain: true };
const shardsOf = (of: number): CheckShard[] =>
  Array.from({ length: of }, (_, at) => ({ number: at + 1, of }));

/** Searches a service in which only the races of the routes `competing` reach the limit of `BOOK`. */
async function searched(
  competing: readonly string[],
  shard: CheckShard | null,
  { refusal = FULL, maxExperiments = null as number | null } = {},
) {
  const { search, tasks } = scriptedSearch(
    {
      survey: ({ step: { status } }) => ({
        done: { result: surveyOf({ status, writes: ['items'], ...(status === 409 && { refusal }) }) },
      }),
      probe: ({ probe }) => {
        const competes = probe.kind === 'race' && routesOf(probe).join() === competing.join();
        const competed = competes ? [{ route: BOOK, key: FULL.key }] : [];
        return { done: { result: { skipped: null, competed, isInapplicable: probe.part === 'sequential' } } };
      },
    },
    { shard, maxExperiments },
  );
  await search.run(STEPS);
  const report = search.results.report(search.dispatcher.whyLeft);
  const probes = tasks.flatMap((task) => (task.kind === 'probe' ? task.probe : []));
  return { ...report, gaps: [...report.unchecked, ...report.partlyChecked], probeCount: probes.length };
}

describe.each([2, 3, 7])('a limit in %i shards', (of) => {
  const divided = (competing: readonly string[], options = {}) =>
    Promise.all(shardsOf(of).map((shard) => searched(competing, shard, options)));

  it('is reported by one shard if no two requests compete for it', async () => {
    const whole = await searched([], null);
    expect(whole.gaps).toMatchObject([{ route: BOOK }]);
    expect((await divided([])).flatMap(({ gaps }) => gaps)).toEqual(whole.gaps);
  });

  it('is mentioned by one shard if it is uncertain', async () => {
    const shards = await divided([], { refusal: { ...FULL, isCertain: false } });
    expect(shards.flatMap(({ possibleLimits }) => possibleLimits)).toMatchObject([{ route: BOOK }]);
    expect(shards.flatMap(({ gaps }) => gaps)).toEqual([]);
  });

  it.each([[[BOOK]], [[BOOK, CLOSE]]])('is not reported if requests to %j compete', async (competing) => {
    expect((await searched(competing, null)).gaps).toEqual([]);
    expect((await divided(competing)).flatMap(({ gaps }) => gaps)).toEqual([]);
  });

  it('costs no further probe if the route competes with itself', async () => {
    const total = (await divided([BOOK])).reduce((sum, { probeCount }) => sum + probeCount, 0);
    expect(total).toBe((await searched([BOOK], null)).probeCount);
  });
});

it('blames the budget, and not the tests, if a shard cannot try the races of the others', async () => {
  const shard = shardsOf(7).find((each) => isInShard(plannedOf(BOOK).probe, each)) ?? null;
  const reasons = new Set<string>();
  for (let maxExperiments = 1; maxExperiments < 20; maxExperiments += 1)
    for (const { reason } of (await searched([BOOK, CLOSE], shard, { maxExperiments })).gaps)
      reasons.add(reason);
  expect([...reasons]).toEqual([OUT_OF_EXPERIMENTS]);
});
