import { expect, it } from 'vitest';
import { RunsAhead } from './runs-ahead.ts';

const BATCH = { commands: ['word'], failed: null, version: 0 };

/** Returns the state of a member whose log has entries with these terms. */
const raftWith = (terms: number[], applied: number, kind = 'leader') => ({
  role: { kind },
  replica: { applied, machine: 0 },
  durable: {
    log: { baseIndex: 0, baseTerm: 0, entries: terms.map((term) => ({ term })), length: terms.length },
  },
});

/** A leader of term 1 has run the entries 2 and 3, and holds the result of a query. */
function afterTwoRuns(isInPlace = true) {
  const runner = {
    isInPlace,
    isIntact: true,
    run: (state: number) => ({ kind: 'complete', outcomes: [], failed: [], state: state + 1 }),
    discard: () => (runner.isIntact = false),
  };
  const ahead = new RunsAhead(runner);
  ahead.run(raftWith([1], 1), { index: 2, term: 1 }, BATCH);
  ahead.run(raftWith([1, 1], 1), { index: 3, term: 1 }, BATCH);
  const releases: boolean[] = [];
  const hold = () => ahead.hold((isFinal) => releases.push(isFinal));
  hold();
  return { ahead, runner, releases, hold };
}

it('holds a result until the last entry that it shows is committed', () => {
  const { ahead, releases } = afterTwoRuns();
  expect(ahead.take(2, 1, [])?.state).toBe(1);
  ahead.onDurable(raftWith([1, 1, 1], 2));
  expect(releases).toEqual([]);
  expect(ahead.take(3, 1, [])?.state).toBe(2);
  ahead.onDurable(raftWith([1, 1, 1], 3));
  expect(releases).toEqual([true]);
});

it('holds no result of a machine whose runs leave its state unchanged', () => {
  expect(afterTwoRuns(false).releases).toEqual([true]);
});

it.each([
  ['overwritten', raftWith([1, 1, 2], 1, 'follower')],
  ['cut off', raftWith([1, 2], 1, 'follower')],
  ['passed by a snapshot', raftWith([1, 1, 1], 3, 'follower')],
])('discards the runs, and releases no result, once an entry is %s', (_how, raft) => {
  const { ahead, runner, releases, hold } = afterTwoRuns();
  ahead.onDurable(raft);
  hold();
  expect(runner.isIntact).toBe(false);
  expect(releases).toEqual([false, false]);
});

it.each([
  ['term', 2, []],
  ['outcome', 1, [0]],
])('discards the runs if the next committed entry has another %s', (_what, term, failed) => {
  const { ahead, runner } = afterTwoRuns();
  expect(ahead.take(2, term, failed)).toBeUndefined();
  expect(runner.isIntact).toBe(false);
});

it('keeps the runs of a deposed leader whose entries may still be committed, but no result', () => {
  const { ahead, runner, releases } = afterTwoRuns();
  ahead.onDurable(raftWith([1, 1, 1, 2], 1, 'follower'));
  expect(runner.isIntact).toBe(true);
  expect(releases).toEqual([false]);
});
