import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { Deadline } from '../shared/deadline.ts';
import { listenLocally, socketPath } from '../shared/testing/local-socket.ts';
import { EventLoop } from './event-loop.ts';

it.runIf(ON_LINUX)('runs rounds until the counters of the server agree with its own', async () => {
  const path = socketPath();
  const loop = await EventLoop.listen(path, () => new Deadline('the mock is not idle', ''));
  onTestFinished(() => loop.close());
  const counters = { rounds: 0, read: 0, written: 0, open: 2, unwritten: 0, wait: 7 };
  const changes: object[] = [];
  const report = () => Buffer.from(BigInt64Array.from(Object.values(counters), BigInt).buffer);
  const server = connect(path).on('data', () => {
    Object.assign(counters, { rounds: counters.rounds + 1 }, changes.shift());
    server.write(report().subarray(0, 5));
    setImmediate(() => setImmediate(() => server.write(report().subarray(5))));
  });
  /** Expects one round for each change of the counters. */
  const run = async (...next: object[]) => {
    const expected = counters.rounds + changes.push(...next);
    await loop.run();
    expect(counters.rounds).toBe(expected);
  };
  server.write(Buffer.concat([Buffer.alloc(48), report()]));
  expect({ waitBefore: loop.wait, hasStarted: await loop.waitUntilStarted(), waitAfter: loop.wait }).toEqual({
    waitBefore: -1,
    hasStarted: true,
    waitAfter: 7,
  });

  const peers: Socket[] = [];
  const address = await listenLocally((socket) => peers.push(socket));
  const [ann, bob, eve] = [
    await loop.connect(address),
    await loop.connect(address),
    await loop.connect(address),
  ];
  ann.send(Buffer.from('ab'));
  await run({ open: 5 }, { read: 2, open: 4 }, { open: 5, unwritten: 1 }, { unwritten: 0 });

  // The server never reads the rest of a connection that it has closed.
  bob.send(Buffer.from('lost'));
  await once(peers[1].resume().end('bye'), 'close');
  while (!bob.isClosed) await new Promise((resolve) => setImmediate(resolve));
  await run({ open: 4, written: 3 });
  eve.close();
  for (const connection of [ann, eve]) connection.send(Buffer.from('c'));
  await run({ open: 3 }, { read: 3 });
  server.destroy();
  await expect(loop.run()).rejects.toThrow('the server has ended');
  expect(String(bob.take())).toBe('bye');
  expect(await loop.waitUntilStarted()).toBe(false);
});
