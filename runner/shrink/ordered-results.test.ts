import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Shrinker, fewerItems, redrawn, repeated } from '../../sim/index.ts';
import type { ShrinkHelpers } from '../backend/shrink-search.ts';
import { orderedResults } from './ordered-results.ts';

type List = readonly number[];

/** Resolves after a number of turns of the microtask queue. */
async function after<T>(turns: number, value: T): Promise<T> {
  for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
  return value;
}

/** A result that identifies its candidate. */
const resultOf = (list: List) => ({
  violation: null,
  events: list.reduce((hash, item) => (hash * 31 + item + 1) % 1_000_003, 7),
});

/** Helpers that take the given times, and lose the results that take none. They become ready after `readyAfter` checks. */
function helpersWith(size: number, turns: List, readyAfter = 0) {
  let [running, checks] = [0, 0];
  const calls = { runs: 0, cancels: 0 };
  const helpers: ShrinkHelpers = {
    hasCapacity: () => (checks += 1) > readyAfter && running < size,
    async run(candidate) {
      const time = turns[(calls.runs += 1) % turns.length] ?? 0;
      running += 1;
      await after(time, null);
      running -= 1;
      return time === 0 ? null : resultOf(candidate as List);
    },
    cancel: () => void (calls.cancels += 1),
  };
  return { helpers, calls };
}

function shrinkerOf(start: List) {
  const fewer = fewerItems<List, true, number>({ read: (list) => list, write: (_, items) => items });
  return new Shrinker(
    { candidate: start, failure: true },
    repeated(redrawn(fewer, (list) => [list.toReversed()])),
    String,
  );
}

it('gives a shrinker the same results in the same order as one thread, however fast its helpers are', async () => {
  const failureOf = (events: number) => (events % 6 === 0 ? true : null);
  const lists = fc.array(fc.nat(3), { minLength: 5, maxLength: 30 });
  const times = fc.array(fc.nat(400), { minLength: 1 });
  await fc.assert(
    fc.property(lists, fc.nat(5), times, fc.nat(10), async (start, size, turns, readyAfter) => {
      const [alone, expected] = [shrinkerOf(start), [] as number[]];
      while (alone.next !== null) {
        const { events } = resultOf(alone.next);
        expected.push(events);
        alone.tell(failureOf(events));
      }
      const [helped, seen] = [shrinkerOf(start), [] as number[]];
      const { helpers } = helpersWith(size, turns, readyAfter);
      while (helped.next !== null) {
        for await (const { events } of orderedResults(
          helped.upcoming(),
          (list) => after(3, resultOf(list)),
          helpers,
        )) {
          seen.push(events);
          helped.tell(failureOf(events));
          if (failureOf(events) !== null) break;
        }
      }
      expect(seen).toEqual(expected);
    }),
    { seed: 1, numRuns: 200 },
  );
});

it('uses its helpers, throws the error of a candidate only when it is due, and then cancels them', async () => {
  const { helpers, calls } = helpersWith(1, [200]);
  const runHere = (list: List) =>
    list.length > 0 ? Promise.reject(new Error(String(list))) : after(1, resultOf(list));
  const results = orderedResults([[], [1], [2]], runHere, helpers);
  expect((await results.next()).value).toEqual(resultOf([]));
  expect((await results.next()).value).toEqual(resultOf([1]));
  await expect(results.next()).rejects.toThrow('2');
  expect(calls).toEqual({ runs: 1, cancels: 1 });
});
