import { once } from 'node:events';
import { expect, it, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { connectTo, listenLocally } from '../shared/testing/local-socket.ts';
import { TestConnection } from './test-connection.ts';
import { wire } from './testing/wire-messages.ts';

it.runIf(ON_LINUX)(
  'can be borrowed between the statements of a transaction, without its client noticing',
  async () => {
    const responses: Record<string, Buffer> = {
      login: wire('R'),
      sleep: wire('N'),
      fail: wire('N', 'EMno\0', 'ZE'),
      commit: wire('ZI'),
      text: wire('T', 'D\0\x01\0\0\0\x01a', 'ZT'),
      empty: wire('D\0\x01\0\0\0\0', 'ZT'),
      null: wire('D\0\x01\xff\xff\xff\xff', 'ZT'),
    };
    const path = await listenLocally((socket) =>
      socket.on('data', (data: Buffer) =>
        socket.write(responses[data.toString('utf8', 5, data.readInt32BE(1))] ?? wire('ZT')),
      ),
    );
    const onResponse = vi.fn();
    let connection!: TestConnection;
    const client = await connectTo({
      accept: (socket) =>
        (connection = new TestConnection(socket, path, wire('Qlogin\0'), 'shop', onResponse)),
    });
    await once(client, 'data');
    const after = async (statement: string) => {
      client.write(wire(`Q${statement}\0`));
      expect(await once(client, 'data')).toEqual([responses[statement]]);
      return { isInTransaction: connection.isInTransaction, canBeBorrowed: connection.canBeBorrowed };
    };
    expect({
      failed: await after('fail'),
      afterFailure: await after('text'),
      sleeping: await after('sleep'),
      afterSleep: await after('text'),
    }).toEqual({
      failed: { isInTransaction: true, canBeBorrowed: false },
      afterFailure: { isInTransaction: true, canBeBorrowed: true },
      sleeping: { isInTransaction: true, canBeBorrowed: false },
      afterSleep: { isInTransaction: true, canBeBorrowed: true },
    });
    expect(
      await connection.borrow(async (query) => [
        await query('text'),
        await query('empty'),
        await query('null'),
        await query('set'),
      ]),
    ).toEqual(['a', '', null, null]);
    await expect(connection.borrow((query) => query('fail'))).rejects.toThrow(/^no$/);
    expect(await after('commit')).toEqual({ isInTransaction: false, canBeBorrowed: false });
    expect(onResponse).toHaveBeenCalledTimes(6);
  },
);
