import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { AttemptCounter } from './attempts.ts';
import type { Attempts } from './attempts.ts';

type Attempt = [target: string, failure: string | null];

function counterOf(attempts: Attempt[]) {
  const counter = new AttemptCounter('requests');
  for (const [target, reason] of attempts)
    for (const each of [counter, counter.of(target)])
      if (reason === null) each.succeed();
      else each.fail(reason);
  return counter;
}

function expectCounts({ tried, succeeded, failures }: Attempts, attempts: Attempt[]) {
  const count = (reason) => attempts.filter((each) => each[1] === reason).length;
  const times = failures.map((failure) => failure.times);
  expect({ tried, succeeded }).toEqual({ tried: attempts.length, succeeded: count(null) });
  expect(times).toEqual(failures.map(({ reason }) => count(reason)));
  expect(times).toEqual(times.toSorted((a, b) => b - a));
  expect(times.reduce((sum, each) => sum + each, succeeded)).toBe(tried);
}

it('adds up the attempts of several runs, in total and for each target', async () => {
  const attempt = fc.tuple(fc.constantFrom('/a', '/b'), fc.constantFrom(null, 'reset', 'timeout'));
  await fc.assert(
    fc.property(fc.array(fc.array(attempt, { minLength: 1 }), { minLength: 1 }), (runs) => {
      const total = new AttemptCounter('requests');
      for (const run of runs) total.add(counterOf(run).attempts);
      const to = (target) => runs.flat().filter((each) => each[0] === target);

      expectCounts(total.attempts, runs.flat());
      for (const each of total.attempts.alike) expectCounts(each, to(each.what));
    }),
    { seed: 1 },
  );
});

it('counts reasons and targets beyond their limits together, and known ones still separately', () => {
  const many = Array.from({ length: 103 }, (_, n) => [`/${n}`, `error ${n}`]);
  const { failures, alike } = counterOf([...many, many[0]]).attempts as Required<Attempts>;

  expect(failures.slice(0, 2)).toEqual([
    { reason: 'other reasons', first: 'error 20', times: 83 },
    { reason: 'error 0', first: 'error 0', times: 2 },
  ]);
  expect(alike[0]).toMatchObject({ what: '/0', tried: 2 });
  expect(alike.at(-1)).toMatchObject({ what: 'others', tried: 3 });
});

it('remembers a login, and drops the targets once some attempts have none', () => {
  const { attempts } = counterOf([['/a', null]]);
  const total = new AttemptCounter('requests');
  expect(total.attempts).toBeNull();
  total.add(attempts);
  expect(total.attempts).toEqual(attempts);
  total.add({ ...attempts, hasAuthenticated: true });
  total.add(attempts);
  expect(total.attempts.hasAuthenticated).toBe(true);
  total.add({ ...attempts, alike: undefined });
  expect(total.attempts).toEqual({ kind: 'requests', tried: 4, succeeded: 4, failures: [] });
});
