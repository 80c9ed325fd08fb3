import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { MariadbTarget } from './migration-target.ts';
import { MockServer } from './testing/mock-server.ts';
import { okPacket, packets } from './testing/packets.ts';

const HEAD = '\x08'.padEnd(32, '\0');

function accepted() {
  const [server, client, requests] = [new MockServer(), new MockSocket(), [] as string[]];
  /** The rows of the queries for busy sessions and for tables. */
  const rows: object[] = [];
  const target = new MariadbTarget(server, { selectRows: () => rows }, 'shop', '');
  target.accept(client, (bytes) => requests.push(String(bytes)));
  /** Returns whether the packets have started a statement. */
  const send = async (...all: Buffer[]) => {
    client.emit('data', Buffer.concat(all));
    const { isRunning } = target.statements;
    await setImmediate();
    return isRunning;
  };
  return { server, client, requests, rows, target, send };
}

it('redirects a login without its password, seeds the session, and reports its requests', async () => {
  const { server, client, requests, target, send } = accepted();
  expect({
    login: await send(packets(1, `${HEAD}ann\0\x02pwdev\0`)),
    password: await send(packets(3, '\x03pw')),
    preparedStatement: await send(packets(0, '\x16a'), packets(0, '\x17b')),
    query: await send(packets(0, '\x03c')),
    quit: await send(packets(0, '\x01')),
  }).toEqual({ login: false, password: false, preparedStatement: true, query: true, quit: false });
  expect(requests).toEqual(['\x16a', '\x17b', '\x03c']);
  expect(server.received).toEqual([
    `${HEAD}ann\0\0shop\0`,
    '',
    '\x03set rand_seed1 = 1, rand_seed2 = 2',
    ...requests,
    '\x01',
  ]);
  expect(client.take().length / okPacket().length).toBe(6);
  expect(client.state).toBe('open');
  server.connections[0].isClosed = true;
  await send();
  expect(client.state).toBe('ended');
  expect(await target.finish()).toBe(false);
  client.destroy();
  await send(packets(0, '\x03late'));
  expect(await target.finish()).toBe(false);
  expect(server.events.slice(1)).toEqual(['disconnect 0']);
});

it('advances the clock of the server as long as a statement waits', async () => {
  const { server, rows, target, send } = accepted();
  const onTimer = vi.fn(() => rows.pop());
  Object.assign(server, { onTimer, microsUntilDue: 1000 });
  rows.push({}, {});
  await send();
  await vi.waitUntil(() => rows.length === 0, { timeout: 60_000, interval: 1 });
  await target.finish();
  rows.push({});
  expect(await target.finish()).toBe(true);
  expect(onTimer).toHaveBeenCalledTimes(2);
});

it('disconnects its clients when the server fails, and reports the first error', async () => {
  const { server, client, target, send } = accepted();
  server.onData = vi.fn().mockRejectedValue(new Error('exited'));
  await send(packets(1, HEAD));
  target.accept(new MockSocket(), vi.fn());
  await expect(target.finish()).rejects.toThrow('exited');
  expect(client.state).toBe('destroyed');
  expect(server.connections).toHaveLength(1);
});
