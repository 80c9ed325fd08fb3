import { expect, it } from 'vitest';
import { OrderSearch } from './order-search.ts';
import type { SearchParameters } from './order-search.ts';
import type { SearchTask, TaskResult } from './search-worker.ts';
import { NO_DUPLICATES, subjectOf } from './testing/small-space.ts';

/** Returns a search whose results a test supplies. It has taken the initial state. */
function searchOf(options: Partial<SearchParameters>, capacity = 3000) {
  const memory = { log: new Int32Array(4 * capacity), table: new Int32Array(2 + 2 * 4096) };
  const subject = subjectOf([{}], { invariants: ['x', 'y', 'z'].map((id) => ({ id, holds: () => true })) });
  const search = new OrderSearch(
    subject,
    { bounds: NO_DUPLICATES, seed: 1, reduces: true, memory, cacheBytes: 0 },
    { strategy: 'both', depth: Infinity, shortened: (order) => order, ...options },
  );
  let states = 0;

  /** Answers the next task with this number of new states. */
  const take = (found: number, result: Partial<TaskResult> = {}) =>
    search.take(search.round()[0] as SearchTask, {
      found: Int32Array.from({ length: 4 * found }, (_, at) => (at % 4 === 0 ? (states += 1) : 0)),
      moves: 0,
      order: null,
      exercised: [false, false, false],
      boundsReached: [],
      coverage: { labels: [], messages: [], timers: [] },
      alike: [],
      ...result,
    });
  const next = () =>
    search.round().map((task) => ('from' in task ? `${task.kind} ${task.from}-${task.to}` : task.kind));
  take(1);
  return { search, take, next };
}
const orderOf = (length: number) => Array.from({ length }, () => ({ kind: 'crash', node: 'a' }) as const);

it('gives walks one step for every two waiting states', () => {
  const { take, next, search } = searchOf({});
  expect(next()).toEqual(['walks 0-100']);
  take(0, { moves: 200, exercised: [true, false, false], boundsReached: ['timers'] });
  expect(next()).toEqual(['expand 0-1']);
  take(1200, { moves: 7, exercised: [false, false, true], boundsReached: ['crashes'] });
  expect(next()).toEqual(['walks 100-200', 'walks 200-300']);
  take(0, { moves: 400 });
  expect(next()).toEqual(['expand 1-1025', 'expand 1025-1201']);
  take(0);
  expect(search.progress).toMatchObject({
    states: 1201,
    transitions: 7,
    depth: 1,
    walks: 200,
    neverExercised: ['y'],
    isComplete: false,
  });
  expect(search.reached.bounds).toEqual(['crashes', 'timers']);
});

it.each([
  [{}, 3, 2, true],
  [{ depth: 1 }, 3, 1, false],
  [{ strategy: 'walks' }, 3, 0, false],
  [{}, 2002, 2, false],
  [{}, 2003, 1, false],
] as const)(
  'with %j, looks for a path below the %i steps of a walk for %i tasks',
  (options, steps, tasks, isShortest) => {
    const { take, next, search } = searchOf(options);
    expect(take(0, { order: orderOf(steps) })).toBe(false);
    for (let task = 0; task < tasks; task += 1) {
      expect(next()[0]).toContain('expand');
      take(1000 + task);
    }
    expect(next()).toEqual([]);
    expect(search.progress.found).toMatchObject({ by: 'walk', isShortest });
  },
);

it('only walks once a state has not fitted into memory', () => {
  const { take, next, search } = searchOf({ strategy: 'breadth' }, 2);
  expect(take(0, { found: Int32Array.of(9, 0, 0, 0, 9, 0, 0, 0) })).toBe(true);
  expect(take(1)).toBe(false);
  expect(take(0)).toBe(true);
  expect(next()).toHaveLength(64);
  expect(search.progress).toMatchObject({ isFull: true, depth: 1, states: 2 });
});

it('uses no symmetry for walks alone', () => {
  expect(searchOf({ strategy: 'walks' }).search.round()[0]?.assumptions.unlike).toBeNull();
});
