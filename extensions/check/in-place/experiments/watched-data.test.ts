import { expect, it, vi } from 'vitest';
import { WatchedData } from './watched-data.ts';

const inTransaction = () => ({
  transaction: {},
  opener: { kind: 'mariadb', copies: [{}] },
  gate: { hasTestTransaction: false },
  lastActor: null,
  setTransactionAside: vi.fn(),
});

it.each([false, true])(
  'shares the first earlier transaction, unless experiments have begun (%s)',
  async (haveBegun) => {
    const connections = [inTransaction(), inTransaction(), inTransaction()];
    const data = new WatchedData(connections.slice(1));
    if (haveBegun) await data.saveCheckpoint();
    for (const connection of connections) expect(data.beforeWrite(connection)).toBeNull();
    expect(connections.map((each) => data.shares(each))).toEqual([false, !haveBegun, false]);
    expect(await data.restoreCheckpoint()).toEqual([]);
  },
);

it.each([
  [true, {}, expect.stringContaining('its writes cannot be seen')],
  [true, null, null],
  [false, {}, null],
])(
  "judges a write in a test's transaction (%s) that it does not share, by %j",
  async (hasTestTransaction, lastActor, obstacle) => {
    const data = new WatchedData([]);
    await data.beforeWrite(inTransaction());
    await data.beforeWrite({ ...inTransaction(), gate: { hasTestTransaction }, lastActor });
    expect(data.obstacleOf([])).toEqual(obstacle);
  },
);
