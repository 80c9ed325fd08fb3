import { expect, it, onTestFinished, vi } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { Launcher } from '../shared/server/launcher.ts';
import type { ServerDefinition } from '../shared/server/server-nodes.ts';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { CommandTable } from './commands.ts';
import { redis } from './redis.ts';
import { isFollowed, replicatedNodes } from './replication.ts';
import { redisSentinel } from './sentinel.ts';

it('replicates to a read-only replica, which the Sentinels promote when the primary crashes', () =>
  simulate(1, async (world) => {
    const sentinel = redisSentinel({ monitor: 'cache', quorum: 2 });
    await world.start('cache', redis({ replicas: true }));
    await world.start('spare', redis({ replicaOf: 'cache', state: { counter: 'GET counter' } }));
    for (const name of ['s1', 's2', 's3']) await world.start(name, sentinel);
    await world.start('client', program('../testing/redis-clients.mjs'));
    const command = (...words: string[]) => world.call('client', 'command', ...words);
    expect(await world.call('client', 'next')).toBe(1);
    await world.sleep('3s');
    expect(world.state('spare')).toEqual({ counter: '1' });
    expect(await command('spare', 'INCR', 'counter')).toMatch(/^READONLY/);
    await world.crash('cache');
    await world.sleep('15s');
    expect(await world.call('client', 'next')).toBe(2);
    await world.restart('cache');
    await world.sleep('20s');
    expect(await command('cache', 'ROLE')).toContain('slave');
    expect(await command('cache', 'GET', 'counter')).toBe('2');
  }));

it.each([
  ['SIGTERM', '7'],
  ['SIGKILL', null],
] as const)('after %s, a primary without an append-only file has the value %s', (signal, value) =>
  simulate(1, async (world) => {
    await world.start('cache', redis({ replicas: true }));
    await world.start('client', program('../testing/redis-clients.mjs'));
    await world.call('client', 'command', 'cache', 'SET', 'counter', '7');
    await world.kill('cache', signal);
    await world.sleep('5s');
    expect(await world.call('client', 'command', 'cache', 'GET', 'counter')).toBe(value);
  }),
);

it.each([
  [false, 'no', 'SYNC'],
  ['always', 'yes', 'psync'],
])(
  'with appendOnly %s, sets appendonly to %s, and traces a client until it sends %s',
  async (appendOnly, setting, sync) => {
    const create = vi.spyOn(Launcher.prototype, 'createServer').mockResolvedValue({ start: vi.fn() });
    onTestFinished(() => create.mockRestore());
    const node = new MockProgram();
    const definition = Reflect.get(
      replicatedNodes({ appendOnly, state: {}, commands: new CommandTable(null) }),
      'definition',
    ) as ServerDefinition;
    const protocol = await definition.start(await definition.create(node), node);
    const tap = protocol.tap?.();
    for (const commands of ['async', 'synced', `PING\n${sync}`, 'PING']) {
      tap?.fromClient(Buffer.from(`${commands}\n`));
      tap?.fromServer(Buffer.from('+OK\r\n'));
    }
    expect(create.mock.calls[0][1]['redis.conf']).toContain(`appendonly ${setting}`);
    expect(node.actions).toHaveLength(2);
    expect(protocol.state).toEqual({});
  },
);

it('finds out whether any node follows a server', () => {
  const { kernel } = new MockProgram();
  kernel.out['peer'] = (at: number) => ({ process: at === 1 ? { follows: 'db' } : {} });
  expect(kernel.nodes.map((name) => isFollowed({ name, kernel }))).toEqual([true, false, false]);
});
