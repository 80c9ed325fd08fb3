import { expect, it } from 'vitest';
import { always, defineSystem, inputShrinker } from '../../index.ts';
import type { SystemInput, Violation } from '../../index.ts';

const generated = defineSystem({
  nodes: { server: { timers: [], start: () => 0, step: () => 0 } },
  properties: [always('anything', () => true)],
}).generate(1);
const requests = ['first', 'second'].map((body) => ({ at: 0, node: 'server', body }));
const candidate: SystemInput = { ...generated, plan: { ...generated.plan, faults: [], requests } };
const failure = { atMicros: 1000 } as Violation;

/** One request suffices only with seed 30. `failsWithTwo` selects the seeds for which both requests fail. */
function shrunk(failsWithTwo: (seed: number) => boolean): readonly [requests: number, seed: unknown] {
  const shrinker = inputShrinker({ candidate, failure });
  for (let next = shrinker.next; next !== null; next = shrinker.next) {
    const [count, seed] = [next.plan.requests.length, Number(next.seed)];
    shrinker.tell((count === 2 ? failsWithTwo(seed) : count === 1 && seed === 30) ? failure : null);
  }
  const { plan, seed } = shrinker.best.candidate;
  return [plan.requests.length, seed];
}

it('keeps a plan that fails with most seeds instead of a smaller one that needs a rare seed', () => {
  expect(shrunk((seed) => seed !== 2 && seed !== 3)).toEqual([2, 1]);
});

it('tries many seeds for a smaller plan if the failure is rare anyway', () => {
  expect(shrunk((seed) => seed === 1 || seed > 4)).toEqual([1, 30]);
});

it('finds a single fault that fails only with another seed, and later than the whole plan', () => {
  const faults = [1, 2, 3, 4].map((at) => ({ at, fault: { kind: 'start', node: `node${at}` } as const }));
  const start = { ...candidate, span: { chaos: 1001, recovery: 0 }, plan: { faults, requests: [] } };
  const shrinker = inputShrinker({ candidate: start, failure });
  for (let next = shrinker.next; next !== null; next = shrinker.next) {
    const { plan, seed, span } = next;
    const nodes = plan.faults.map(({ fault }) => (fault.kind === 'start' ? fault.node : '')).join();
    const failsLater = nodes === 'node2' && seed === 5 && span.chaos > 1500;
    shrinker.tell(failsLater ? { ...failure, atMicros: 1500 } : null);
  }
  expect(shrinker.best.candidate).toMatchObject({
    seed: 5,
    plan: { faults: [{ fault: { node: 'node2' } }] },
  });
});

/** Returns every candidate with the original seed, if all of them pass. Each is written as `faults | requests | span`. */
function candidatesOf(
  faults: [at: number, length?: number][],
  times: number[],
  span: SystemInput['span'],
  atMicros = Infinity,
) {
  const plan = {
    faults: faults.map(([at, length]) => ({
      at,
      fault: { kind: 'crash' as const, node: 'server', ...(length && { for: length }) },
    })),
    requests: times.map((at) => ({ at, node: 'server', body: 0 })),
  };
  const shrinker = inputShrinker({
    candidate: { ...candidate, plan, span },
    failure: { ...failure, atMicros },
  });
  return [...shrinker.upcoming()]
    .filter(({ seed }) => seed === 1)
    .map((each) =>
      [
        each.plan.faults.map(({ at, fault }) => ('for' in fault ? `${at}+${fault.for}` : at)),
        each.plan.requests.map(({ at }) => at),
        Object.values(each.span),
      ].join(' | '),
    );
}

it.each([
  [4, '4 | 4 | 5,0'],
  [11, '4,5 | 4,5,11 | 10,2'],
  [20, ' | 4,5,11 | 10,10'],
])('first cuts the run off after a failure at %i µs', (at, first) => {
  expect(candidatesOf([[4], [5]], [4, 5, 11], { chaos: 10, recovery: 10 }, at)[0]).toBe(first);
});

it('removes all, half and a quarter of each gap, but no less than 100 ms', () => {
  const shorter = candidatesOf([[410_000, 50_000]], [10_000], { chaos: 609_000, recovery: 0 }).filter(
    (each) => /\| [1-5]\d{5},0$/.test(each),
  );
  expect(shorter).toEqual([
    '410000+1000 | 10000 | 410000,0',
    '10000+50000 | 10000 | 209000,0',
    '210000+50000 | 10000 | 409000,0',
    '310000+50000 | 10000 | 509000,0',
  ]);
});

it('keeps the duration of a fault that waits for a state when it shortens a gap', () => {
  const fault = { kind: 'crash', node: 'server', for: 500_000 } as const;
  const plan = { faults: [{ at: 0, after: { state: 'ping' }, fault }], requests: [] };
  const shrinker = inputShrinker({
    candidate: { ...candidate, plan, span: { chaos: 800_000, recovery: 0 } },
    failure: { ...failure, atMicros: Infinity },
  });
  const shorter = [...shrinker.upcoming()].filter(({ seed, span }) => seed === 1 && span.chaos < 800_000);
  expect(shorter.map((each) => each.plan)).toEqual([plan, plan, plan]);
});

it('finally rounds times, keeping the plan sorted, and rounds the phases up', () => {
  expect(candidatesOf([[9]], [11, 12], { chaos: 1_250_000, recovery: 0 }).slice(-5)).toEqual([
    '10 | 11,12 | 1250000,0',
    '9 | 10,12 | 1250000,0',
    '9 | 10,11 | 1250000,0',
    '9 | 11,12 | 2000000,0',
    '9 | 11,12 | 1300000,0',
  ]);
});
