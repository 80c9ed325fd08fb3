import { expect, it } from 'vitest';
import { always, defineSystem, inputShrinker } from '../index.ts';
import type { SystemInput, Violation } from '../index.ts';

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
