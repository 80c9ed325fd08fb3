import { expect, it, vi } from 'vitest';
import { MariadbCopy, createViews } from './mariadb-copy.ts';
import { MariadbError } from './mariadb-session.ts';

it.each([
  ['0', [], false],
  ['1', [], true],
  ['0', [{}], true],
])('sees with %s row lock waits and the other waits %j a lock wait: %s', async (rows, others, waits) => {
  const copy = new MariadbCopy({ texts: () => [['waits', rows]], query: () => others }, 'copy');
  expect(await copy.hasLockWait()).toBe(waits);
});

it('takes an unknown database as empty, and passes on any other error', async () => {
  const query = vi
    .fn()
    .mockRejectedValueOnce(new MariadbError('unknown', 1049))
    .mockRejectedValue(new MariadbError('denied', 1044));
  const copy = new MariadbCopy({ texts: () => [], query }, 'copy');
  expect(await copy.hasLockWait()).toBe(false);
  await expect(copy.hasLockWait()).rejects.toThrow('denied');
});

it('resets only the counters that have moved', async () => {
  const counters = (next: number) => [
    { table: 'same', next: 1 },
    { table: 'moved', next },
  ];
  const query = vi.fn().mockResolvedValueOnce(counters(2)).mockResolvedValue(counters(9));
  const restore = await new MariadbCopy({ query }, 'copy').saveCounters();
  await restore();
  expect(query.mock.calls.slice(2)).toEqual([['alter table `moved` auto_increment = 2', 'copy', undefined]]);
});

it('creates each view after the one that it uses, and reports one that can never be created', async () => {
  const created = ['table'];
  function query(definition: string): Promise<unknown> {
    const [name, used] = definition.split(' of ');
    return created.includes(used)
      ? Promise.resolve(created.push(name))
      : Promise.reject(new Error(`no ${used}`));
  }
  const views = ['c of b', 'x of y', 'b of a', 'a of table'].map((definition) => ({
    database: 'copy',
    definition,
  }));
  await expect(createViews({ query }, views)).rejects.toThrow('no y');
  expect(created).toEqual(['table', 'a', 'b', 'c']);
});
