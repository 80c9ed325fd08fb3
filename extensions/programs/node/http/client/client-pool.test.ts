import { expect, it } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { simulate } from '../../../script/simulate.ts';
import { inlineProgram } from '../../../testing/inline-program.ts';
import { setTimeout } from '../../timers/timers.ts';
import { Server } from '../../net/net.ts';
import type { Socket } from '../../net/socket.ts';
import { fetch } from '../fetch.ts';

// The pool closes a connection 2 s before the timeout of its server.
it.each([
  ['GET', '1.1', 'content-length: 0', 4],
  ['GET', '1.1', 'content-length: 0\r\nKeep-Alive: max=3, timeout=12', 10],
  ['GET', '1.1', 'content-length: 0\r\nkeep-alive: timeout=1', 0],
  ['GET', '1.1', 'content-length: 0\r\nconnection: close', 0],
  ['HEAD', '1.1', 'server: test', 4],
  ['HEAD', '1.1', 'connection: Close', 0],
  ['HEAD', '1.0', 'server: test', 0],
])('keeps a connection after %s and HTTP/%s with %j for %i s', async (method, version, headers, seconds) => {
  /** For each connection, the seconds from its last request to its end. */
  const idleTimes: number[] = [];
  await simulate(1, async (world) => {
    new Server((socket: Socket) => {
      let usedAt = 0;
      socket.on('data', (data) => {
        usedAt = world.now;
        if (String(data).endsWith('\r\n\r\n')) socket.write(`HTTP/${version} 200 OK\r\n${headers}\r\n\r\n`);
      });
      socket.on('end', () => idleTimes.push(Math.round((world.now - usedAt) / SECOND)));
    }).listen(80);
    for (const pause of [2000, 20_000]) {
      await fetch('http://localhost/', { method });
      await world.sleep(pause);
    }
  });
  expect(idleTimes).toEqual(seconds === 0 ? [0, 0] : [seconds]);
});

it('reuses the connection that became idle last, needs no DNS for it, and forgets those that have closed', () =>
  simulate(1, async (world) => {
    const sockets: Socket[] = [];
    const serve = (socket: Socket) => {
      const number = sockets.push(socket);
      socket.on('data', (data) => {
        if (String(data).endsWith('\n'))
          setTimeout(
            () => socket.write(`HTTP/1.1 200 OK\r\ncontent-length: 1\r\n\r\n${number}`),
            100 * number,
          );
      });
    };
    await world.start(
      'api',
      inlineProgram(() => ({
        server: new Server(serve).listen(80),
        close: (number: number) => void sockets[number - 1]?.end(),
      })),
    );
    const get = () =>
      fetch('http://api').then(
        (response) => response.text(),
        ({ cause }: Error) => String(cause),
      );
    await Promise.all([get(), get(), get()]);
    await world.inject({ kind: 'isolate', node: 'test', only: 'dns', for: 9 * SECOND });
    for (const [closed, expected] of [
      [1, '3'],
      [3, '2'],
      [2, 'Error: getaddrinfo EAI_AGAIN api'],
    ]) {
      await world.call('api', 'close', closed);
      await world.sleep(100);
      expect(await get()).toBe(expected);
    }
    expect(await (await fetch('http://10.0.0.2')).text()).toBe('4');
    await expect(fetch('http://10.0.0.2:81')).rejects.toMatchObject({
      cause: { code: 'ECONNREFUSED', port: 81 },
    });
  }));
