import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { redis } from './redis.ts';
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
