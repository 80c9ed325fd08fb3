import { expect, it, vi } from 'vitest';
import { parsePackets, parseResponse } from './protocol.ts';
import { errorPacket, okPacket, resultSet } from './testing/packets.ts';
import { WatchedRows } from './watched-rows.ts';

const responding = (bytes: Buffer) => ({
  send: vi.fn(),
  takeResponse: () => parseResponse(parsePackets(bytes).packets),
});

it('keeps the last state while a table is locked or missing, and notes why', async () => {
  const watched = new WatchedRows({ state: 'a', invariants: { holds: 'b' } });
  const rows = [1, 2, 3, 4].map((n) => ({ n }));
  expect(
    await watched.check(responding(resultSet(...rows.map(({ n }) => `\x01${n}`), '\xfe\0\0\0\0'))),
  ).toMatchObject([{ broken: rows.slice(0, 3) }]);
  for (const [code, cause] of [
    [1205, 'locked'],
    [1146, 'missing'],
  ] as const) {
    expect(await watched.check(responding(errorPacket(code, '')))).toMatchObject([
      { unavailable: { cause } },
    ]);
    expect(watched.rows).toMatchObject(rows);
  }
});

it.each([
  ['syntax', errorPacket(1064, 'syntax')],
  ['it blocks', Buffer.of()],
  ['it is not a SELECT', okPacket()],
])('refuses a query: %s', async (problem, bytes) => {
  await expect(
    new WatchedRows({ state: null, invariants: { holds: 'b' } }).check(responding(bytes)),
  ).rejects.toThrow(`'b': ${problem}`);
});
