import { once } from 'node:events';
import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { Server, connect } from './net.ts';

it('listens only on the addresses of its own machine', () =>
  simulate(1, async (world) => {
    await world.start(
      'db',
      inlineProgram(() => ({})),
    );
    for (const [given, expected] of [
      [[65_535, ''], { address: '::', port: 65_535 }],
      [[() => {}], { address: '::' }],
      [[80, 'localhost'], { address: '127.0.0.1' }],
      [[80, 'test'], { address: '10.0.0.1' }],
      [[80, '10.0.0.1'], { address: '10.0.0.1' }],
      [[80, '::1'], { address: '::1', family: 'IPv6' }],
      ...['10.127.0.1', '::12'].map(
        (address) =>
          [
            [80, address],
            {
              errno: -99,
              address,
              port: 80,
              message: `listen EADDRNOTAVAIL: address not available ${address}:80`,
            },
          ] as const,
      ),
      [[80, 'db'], { code: 'EADDRNOTAVAIL' }],
      [
        [80, 'localhosts'],
        { errno: -3008, hostname: 'localhosts', message: 'getaddrinfo ENOTFOUND localhosts' },
      ],
      [[{ fd: 0 }], { errno: -22, code: 'EINVAL' }],
    ] as const) {
      const server = new Server().listen(...given);
      expect(
        await once(server, 'listening').then(
          () => server.address(),
          (error: unknown) => error,
        ),
      ).toMatchObject(expected);
      server.close();
    }
    expect(() => new Server().listen({ fd: -1 })).toThrow('must have the property "port" or "path"');
  }));

it.each([
  [[1], 4],
  [[1, 2], 3],
  [[1, 'localhost', 1], 2],
  [[{ port: 1, backlog: 1 }], 2],
])('listens with %j, and accepts %i of four simultaneous connections', async (given, count) => {
  await simulate(1, async (world) => {
    const accepted: unknown[] = [];
    await once(new Server((socket: unknown) => accepted.push(socket)).listen(...given), 'listening');
    for (let times = 0; times < 4; times += 1) connect(1);
    await world.sleep(100);
    expect(accepted).toHaveLength(count);
  });
});

it('emits no listening event once it is closed', () =>
  simulate(1, async (world) => {
    const events: string[] = [];
    new Server().listen(80, () => events.push('listening')).close(() => events.push('close'));
    await world.sleep(1);
    expect(events).toEqual(['close']);
  }));
