import { expect, it, onTestFinished } from 'vitest';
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
  expect((await server.snapshot())().tables).toEqual({});
  expect(server.isInTransaction).toBe(false);
  for (const command of [
    'AUTH secret',
    'auth administrator secret',
    'MSET e 1 d 1 c 1 b 1',
    'SET a 1 PXAT 9000000000000',
  ])
    expect(await send(command)).toBe('OK');
  expect(await send('HELLO 2 AUTH app secret')).toContain('redis');
  const { tables } = (await server.snapshot())();
  expect(Object.keys(tables)).toEqual(['0:a', '0:b', '0:c', '0:d', '0:e']);
  // The dump of the integer 1 begins with the bytes 00 c0 01.
  const dump = expect.stringMatching(/^AMAB/) as unknown;
  expect(JSON.parse(tables['0:a'])).toEqual([{ dump, expiresAt: 9e12 }]);
  expect(JSON.parse(tables['0:b'])).toEqual([{ dump, expiresAt: null }]);
  await send('ACL SETUSER default -eval');
  await expect(server.snapshot()).rejects.toThrow('NOPERM');
});
