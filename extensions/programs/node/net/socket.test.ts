import { once } from 'node:events';
import { expect, it } from 'vitest';
import { MILLISECOND } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { Server, connect } from './net.ts';
import type { Socket } from './socket.ts';

const LARGE = Buffer.alloc(5_000_000);

/** Runs a script with both ends of a connection. The server's end is paused. */
async function withPair(
  script: (client: Socket, peer: Socket, world: ScriptWorld) => Promise<void>,
): Promise<void> {
  await simulate(1, async (world) => {
    const server = new Server({ pauseOnConnect: true, keepAlive: true, keepAliveInitialDelay: 3000 }).listen(
      80,
    );
    const client = connect({ port: 80, allowHalfOpen: true });
    const [peer] = (await once(server, 'connection')) as [Socket];
    await once(client, 'connect');
    await script(client, peer, world);
  });
}

it('fails to connect twice, or from a foreign address', () =>
  withPair(async (client) => {
    expect(await once(client.connect(80), 'error')).toMatchObject([{ code: 'EISCONN', errno: -106 }]);
    expect(await once(connect(80).connect(80), 'error')).toMatchObject([{ code: 'EALREADY', errno: -114 }]);
    expect(await once(connect({ port: 80, localAddress: '10.9.9.9' }), 'error')).toMatchObject([
      { code: 'EADDRNOTAVAIL', errno: -99 },
    ]);
    const bound = connect({ port: 80, localPort: 81 });
    await once(bound, 'connect');
    expect(bound.localPort).toBe(81);
  }));

it('passes the keep-alive options on to its connection', () =>
  withPair(async (client, peer, world) => {
    const delays = () =>
      program().kernel.ports.established.map(({ keepAliveIdle }) => keepAliveIdle / MILLISECOND);
    await world.sleep(1);
    expect(delays()).toEqual([Infinity, 3000]);
    client.setKeepAlive(true, 2000);
    peer.setKeepAlive(false);
    expect(delays()).toEqual([2000, Infinity]);
  }));

it('keeps the program alive only while it connects, reads or writes', () =>
  withPair(async (client, peer, world) => {
    expect(client.hasRef()).toBe(true);
    expect(peer.hasRef()).toBe(false);
    peer.write(LARGE);
    await world.sleep(1);
    expect(client.hasRef()).toBe(false);
    expect(peer.hasRef()).toBe(true);
    peer.end();
    await once(client.resume(), 'end');
    expect(client.hasRef()).toBe(false);
  }));

it.each([
  [1, 100],
  [LARGE.length, 200],
])('after a write of %i bytes times out at %i ms, when that makes no more progress', (size, ms) =>
  withPair(async (client, _peer, world) => {
    client.write(LARGE.subarray(0, size));
    expect(client.queued).toBe(size === 1 ? 0 : size);
    await world.sleep(1);
    const start = world.now;
    await once(client.setTimeout(100), 'timeout');
    expect(Math.round((world.now - start) / MILLISECOND)).toBe(ms);
  }),
);

it('fails a blocked write with EPIPE if the peer resets after its FIN', () =>
  withPair(async (client, peer) => {
    peer.end();
    await once(client.resume(), 'end');
    client.write(LARGE);
    peer.resetAndDestroy();
    expect(await once(client, 'error')).toMatchObject([{ code: 'EPIPE', errno: -32 }]);
  }));

it('calls a blocked write back when it is destroyed', () =>
  withPair(async (client) => {
    const written = new Promise((resolve) => client.write(LARGE, resolve));
    client.destroy();
    expect(await written).toBeFalsy();
  }));
