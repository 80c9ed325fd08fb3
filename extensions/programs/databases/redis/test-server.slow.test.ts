import { expect, it, onTestFinished } from 'vitest';
import { readerOf } from '../../../check/experiments/state/stores.ts';
import { exchange } from '../shared/contents/test-server.ts';
import { connectTo } from '../shared/testing/local-socket.ts';
import { encodeCommand, parseValue } from './protocol.ts';
import { RedisTestServer } from './test-server.ts';

it('accepts any password, and takes snapshots of all keys in order, with their expiry', async () => {
  const server = await RedisTestServer.start();
  onTestFinished(() => server.close());
  const send = async (command: string) =>
    (
      await exchange(await connectTo(server), encodeCommand(command.split(' ')), (bytes) =>
        parseValue(bytes, 0),
      )
    ).value;
  expect((await server.snapshot(readerOf))().tables).toEqual({});
  expect(server.isInTransaction).toBe(false);
  for (const command of [
    'AUTH secret',
    'auth administrator secret',
    'MSET e 1 d 1 c 1 b 1',
    'SET a 1 PXAT 9000000000000',
  ])
    expect(await send(command)).toBe('OK');
  expect(await send('HELLO 2 AUTH app secret')).toContain('redis');
  const { tables } = (await server.snapshot(readerOf))();
  expect(Object.keys(tables)).toEqual(['0:a', '0:b', '0:c', '0:d', '0:e']);
  // The dump of the integer 1 begins with the bytes 00 c0 01.
  const dump = expect.stringMatching(/^AMAB/) as unknown;
  expect(JSON.parse(tables['0:a'])).toEqual([{ dump, expiresAt: 9e12, value: '1' }]);
  expect(JSON.parse(tables['0:b'])).toEqual([{ dump, expiresAt: null, value: '1' }]);
  await send('ACL SETUSER default -eval');
  await expect(server.snapshot(readerOf)).rejects.toThrow('NOPERM');
});

it('keeps the password and the permissions of a user that a client has created', async () => {
  const server = await RedisTestServer.start();
  onTestFinished(() => server.close());
  const client = await connectTo(server);
  const send = async (command: string) =>
    (await exchange(client, encodeCommand(command.split(' ')), (bytes) => parseValue(bytes, 0))).value;
  expect(await send(`SET large ${'x'.repeat(1 << 20)}`)).toBe('OK');
  await send('ACL SETUSER alice on >pw +get ~*');
  expect(await send('AUTH alice wrong')).toMatchObject({
    message: expect.stringMatching(/^WRONGPASS/) as string,
  });
  expect(await send('AUTH alice pw')).toBe('OK');
  expect(await send('SET a 1')).toMatchObject({ message: expect.stringMatching(/^NOPERM/) as string });
});
