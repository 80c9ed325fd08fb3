import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { readerOf } from '../../../check/experiments/state/stores.ts';
import { refillStatements } from '../shared/contents/refill.ts';
import { exchange } from '../shared/contents/test-server.ts';
import type { HasTestServer, TestServer } from '../shared/contents/test-server.ts';
import { mariadb } from './mariadb.ts';
import {
  CAPABILITY,
  parseResponse,
  encodePacket,
  encodeLogin,
  parsePackets,
  encodeQuery,
} from './protocol.ts';

it('accepts any password and database name, and takes snapshots that can be restored', async () => {
  const node = mariadb({ database: 'shop' });
  await node.load();
  const server = (await (node as typeof node & HasTestServer).testServer()) as TestServer;
  const gateway = createServer((client) => server.accept(client)).listen(0, '127.0.0.1');
  await once(gateway, 'listening');
  const client = connect((gateway.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => (client.destroy(), gateway.close(), server.close()));
  const send = async (request: Buffer): Promise<void> =>
    expect(
      await exchange(client, request, (bytes) => parseResponse(parsePackets(bytes).packets)),
    ).toMatchObject({
      kind: 'done',
    });

  await once(client, 'data');
  const withUser = encodeLogin('ann', CAPABILITY.withDatabase).subarray(4, -1);
  await send(
    encodePacket({
      sequence: 1,
      body: Buffer.concat([withUser, Buffer.alloc(21, 20), Buffer.from('shop_test\0')]),
    }),
  );
  await send(
    encodeQuery(
      'create table `it``s` (id bigint, name text, bytes blob, flags bit(9), twice int as (flags * 2))',
    ),
  );
  await send(
    encodeQuery(
      "insert into `it``s` (id, name, bytes, flags) values (9007199254740993, 'é''\\\\', x'00ff', 257), (2, null, null, null)",
    ),
  );
  const contents = (await server.snapshot(readerOf))();
  expect(contents.database).toBe('shop_test');
  expect(JSON.parse(contents.tables['it`s'] ?? '')).toEqual([
    { id: '9007199254740993', name: "é'\\", bytes: { hex: '00FF' }, flags: { hex: '0101' } },
    { id: '2', name: null, bytes: null, flags: null },
  ]);

  await send(encodeQuery('begin'));
  await send(encodeQuery('delete from `it``s` where id = 2'));
  expect((await server.snapshot(readerOf))()).not.toEqual(contents);
  await send(encodeQuery('commit'));
  for (const statement of refillStatements(contents)) await send(encodeQuery(statement));
  expect((await server.snapshot(readerOf))()).toEqual(contents);
});
