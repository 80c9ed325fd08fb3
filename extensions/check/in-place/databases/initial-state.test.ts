import { expect, it, vi } from 'vitest';
import { saveInitialState } from './initial-state.ts';

/** Saves a database, and then changes its rows and adds a table, which cannot be dropped before its view. */
async function changedDatabase() {
  const schema = new Map(Object.entries({ first: 'old', second: 'old' }));
  const before = { same: '1', changed: '1', emptied: '1' };
  const read = vi
    .fn()
    .mockResolvedValueOnce(before)
    .mockResolvedValue({ same: '1', changed: '2', filled: '1' });
  const [write, restoreCounters] = [vi.fn(), vi.fn()];
  const restore = await saveInitialState(
    { store: { read, write }, saveCounters: () => restoreCounters, disconnect() {} },
    {
      list: () => Promise.resolve(new Map(schema)),
      drop: (name) =>
        name === 'table' && schema.has('view')
          ? Promise.reject(new Error('in use'))
          : Promise.resolve(schema.delete(name)),
    },
  );
  schema.set('table', 'new').set('view', 'new');
  return { schema, before, write, restoreCounters, restore };
}

it('drops added objects in spite of their order, and restores the changed tables and the counters', async () => {
  const { schema, before, write, restoreCounters, restore } = await changedDatabase();
  await restore();
  expect([...schema.keys()]).toEqual(['first', 'second']);
  expect(write.mock.calls).toEqual([[before, ['changed', 'emptied', 'filled']]]);
  expect(restoreCounters).toHaveBeenCalledOnce();
});

it('changes nothing if an object has been altered', async () => {
  const { schema, write, restore } = await changedDatabase();
  schema.set('second', 'altered');
  await expect(restore()).rejects.toThrow('altered or dropped');
  expect(schema.size).toBe(4);
  expect(write).not.toHaveBeenCalled();
});
