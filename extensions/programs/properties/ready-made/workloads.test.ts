import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { SECOND, streams } from '../../../../sim/index.ts';
import { answersInTheEnd } from './answers-in-the-end.ts';
import { confirmedIsKept } from './confirmed-is-kept.ts';
import { doneAtMostOnce } from './jobs.ts';
import { oneOwner } from './one-owner.ts';
import { RequestTemplate } from './request-template.ts';

const nodes = [
  { name: 'app', process: { takesCalls: true } },
  { name: 'ann', process: { isClient: true } },
  { name: 'db', process: {} },
];
const EARLIER = { at: 0, node: 'app', body: { call: 'other' } };

function planOf(
  { workload }: ReturnType<typeof oneOwner>,
  seed: number,
  planned = [EARLIER],
  chaos = 10 * SECOND,
  isIntense = false,
) {
  return (
    workload?.requests(streams(seed).stream('test'), {
      nodes,
      chaos,
      habits: { delays: [3 * SECOND] },
      planned,
      isIntense,
    }) ?? []
  );
}

const SEEDS = Array.from({ length: 30 }, (_, seed) => seed);
const store = confirmedIsKept({ write: 'set', read: 'get' });
const jobs = doneAtMostOnce({ submit: 'add' });

it('writes distinct values during the faults, and reads every key after the quiet period', () => {
  for (const seed of SEEDS) {
    const plan = planOf(store, seed).map(({ at, body }) => ({
      at,
      ...(body as { call: string; with: string[] }),
    }));
    const [writes, finals] = [
      plan.filter(({ call }) => call === 'set'),
      plan.filter(({ at }) => at >= 10 * SECOND),
    ];
    expect(new Set(writes.map((each) => each.with[1])).size).toBe(writes.length);
    expect(finals.map((each) => each.with)).toEqual(
      [...new Set(writes.map((each) => each.with[0]))].map((key) => [key]),
    );
    expect(finals.filter(({ at }) => at < 40 * SECOND || at >= 45 * SECOND)).toEqual([]);
  }
});

it('submits jobs in the order of their numbers, and none without a time for faults', () => {
  for (const plan of SEEDS.map((seed) => planOf(jobs, seed)))
    expect(plan.toSorted((a, b) => a.at - b.at)).toMatchObject(
      plan.map((_, at) => ({ body: { with: [`job${at + 2}`], whenLoaded: true } })),
    );
  expect(planOf(jobs, 1, [], 0)).toEqual([]);
});

it('sends many more requests within the time for faults if the seed is intense', () => {
  for (const plan of SEEDS.map((seed) => planOf(jobs, seed, [], 10 * SECOND, true))) {
    expect(plan.length).toBeGreaterThan(60);
    expect(plan.filter(({ at }) => at >= 10 * SECOND)).toEqual([]);
  }
});

it('sends a path to the Go programs if there are any', () => {
  const all = [...nodes, ...['go1', 'go2'].map((name) => ({ name, process: { takesPaths: true } }))];
  const template = new RequestTemplate('ask', { url: '/' }, []);
  expect(template.targetNodes({ nodes: all, habits: {} }, undefined)).toEqual(['go1', 'go2']);
});

it.each([
  ['work', 'app'],
  [{ url: '/' }, 'app'],
  [{ url: 'http://app/' }, 'ann'],
])('sends %j to %s', (ask, node) => {
  expect(new Set(planOf(oneOwner({ ask }), 1).map((each) => each.node))).toEqual(new Set([node]));
});

it('repeats each kind of request three times, after the final requests of other properties', () => {
  const property = answersInTheEnd({ ask: { call: 'other' }, at: ['app'] });
  const planned = [EARLIER, EARLIER, { ...EARLIER, node: 'ann' }];
  expect(planOf(property, 1, planned).map(({ at }) => at / SECOND)).toEqual([40, 41.666, 43.332]);
  planned.push({ at: 10 * SECOND, node: 'app', body: { call: 'final' } });
  expect(planOf(property, 1, planned).map(({ at }) => at / SECOND)).toEqual([45, 46.666, 48.332]);
  expect(store.recovery).toBe(56 * SECOND);
  expect(property.recovery).toBe(61 * SECOND);
});

it('keeps the plan of each seed, so that a reported seed still reproduces its failure', () => {
  const plans = [store, jobs, answersInTheEnd({ ask: 'work' })].map((property) =>
    SEEDS.map((seed) => planOf(property, seed)),
  );
  expect(createHash('sha256').update(JSON.stringify(plans)).digest('hex').slice(0, 16)).toBe(
    '246df2d3adc8c5ae',
  );
});
