import { expect, it } from 'vitest';
import { patched } from '../../../../testing/patch.ts';
import { configure, follower, noop, preparedDisk, voters, withEntries } from '../../../testing/builders.ts';
import { Bench, LEADING } from '../../../testing/checker-cases.ts';

it('remembers the configuration in force at each index', () => {
  const bench = new Bench();
  const { committed } = bench.checkers;
  const entries = Array.from({ length: 400 }, (_, at) =>
    (at + 2) % 100 === 0 ? configure(2, voters(3)) : noop(2),
  );
  bench.commit(401, follower(0, withEntries(preparedDisk(0), ...entries)));
  committed.forgetBelow(300);
  expect([199, 200, 299, 300, 401].map((index) => committed.configurationAt(index)?.index)).toEqual([
    100, 200, 200, 300, 400,
  ]);
  committed.onCommit(1, 1, 4, LEADING);
  expect(bench.lines).toEqual([]);
});

it('reads compacted entries from the history, along the branch that was committed', () => {
  const bench = new Bench();
  const { committed, history } = bench.checkers;
  bench.commit(1);
  for (const term of [1, 2, 3]) history.onEntry(0, 2, noop(term), 1, 4);
  history.onEntry(0, 3, noop(4), 3, 4);
  const compacted = patched(LEADING, {
    'durable.term': 4,
    'durable.log': { baseIndex: 3, baseTerm: 4, length: 0 },
  });
  committed.onCommit(0, 1, 2, compacted);
  expect(committed.last).toBe(1);
  committed.onCommit(0, 1, 3, compacted);
  expect(committed.at(2)).toEqual(noop(3));
  expect(committed.at(3)).toEqual(noop(4));
  committed.onCommit(0, 3, 4, LEADING);
  expect(committed.last).toBe(4);
  expect(committed.commitTerm).toBe(4);
});
