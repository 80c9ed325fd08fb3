import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { simulate } from '../../../script/simulate.ts';
import { Server } from '../../net/net.ts';
import type { Socket } from '../../net/socket.ts';
import { fetch } from '../fetch.ts';

// The pool closes a connection 1 s before the timeout of its server. The undici of Node 20.20 takes 2 s.
it.each([
  ['GET', '1.1', 'content-length: 0', 4],
  ['GET', '1.1', 'content-length: 0\r\nKeep-Alive: max=3, timeout=12', 11],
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
