import { expect, it } from 'vitest';
import { DataChanges } from './data-changes.ts';

/** Plays exchanges, each a statement, its command tags and the status after it. Returns after which a check is due. */
function dueAfter(...exchanges: readonly (readonly [string, string, string])[]): readonly boolean[] {
  const [changes, session] = [new DataChanges(), {}];
  return exchanges.map(([statement, tags, status]) => {
    changes.mayHaveChanged = false;
    changes.code = { database: 'app', hasTriggers: false, isOpaque: false };
    const completions = tags.split(', ').map((tag) => ({ kind: 'C', body: Buffer.from(`${tag}\0`) }));
    changes.onResponse(session, [statement], [...completions, { kind: 'Z', body: Buffer.from(status) }]);
    return changes.mayHaveChanged;
  });
}

it.each([
  ['select count(*) from jobs where due < now() and id in (1, 2)', 'SELECT 1', false],
  ['update jobs set done = true', 'UPDATE 0', false],
  ['update jobs set done = true', 'UPDATE 10', true],
  ['select take_job()', 'SELECT 1', true],
  ['with taken as (delete from jobs returning id) select id from taken', 'SELECT 0', true],
  ['/* poll */ with taken as (delete from jobs returning id) select id from taken', 'SELECT 1', true],
  ['begin; with taken as (delete from jobs returning id) select 1; commit', 'BEGIN, SELECT 1, COMMIT', true],
  ['create table copy as select * from jobs', 'SELECT 0', true],
  ['truncate jobs', 'TRUNCATE TABLE', true],
])('after "%s" with the tag %s, a check is due: %s', (statement, tag, isDue) => {
  expect(dueAfter([statement, tag, 'I'])).toEqual([isDue]);
});

it('waits for the end of a transaction that has written', () => {
  const commit = ['commit', 'COMMIT', 'I'] as const;
  expect(dueAfter(['delete from jobs', 'DELETE 1', 'T'], commit, commit)).toEqual([false, true, false]);
});

it('checks within a transaction that locks a table, or follows a commit in the same exchange', () => {
  expect(dueAfter(['lock jobs', 'LOCK TABLE', 'T'])).toEqual([true]);
  expect(dueAfter(['delete from jobs; commit; begin', 'DELETE 1, COMMIT, BEGIN', 'T'])).toEqual([true]);
});
