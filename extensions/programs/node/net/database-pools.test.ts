import { expect, it } from 'vitest';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { poolsOf, socketOf, watchPools } from './database-pools.ts';

const [busy, idle] = [{ id: 1 }, { id: 2 }];
const queue = (...items: unknown[]) => ({ toArray: () => items });

it.each([
  [
    'pg',
    'pg-pool/index.js',
    '_acquireClient',
    { _clients: [busy, idle], _idle: [{ client: idle }], _pendingQueue: [1, 2] },
  ],
  [
    'mysql2',
    'mysql2/lib/pool.js',
    'getConnection',
    { _allConnections: queue(busy, idle), _freeConnections: queue(idle), _connectionQueue: queue(1, 2) },
  ],
  [
    'knex',
    'tarn/dist/Pool.js',
    '_tryAcquireOrCreate',
    { used: [{ resource: busy }], pendingAcquires: [1, 2] },
  ],
  [
    'sequelize',
    'sequelize-pool/lib/Pool.js',
    '_dispense',
    { _inUseObjects: [{ resource: busy }], _pendingAcquires: [1, 2] },
  ],
])('reports the usage of a pool of %s once it has connected to a database', (name, file, method, fields) => {
  const prototype = { [method]: () => 'result' };
  const _cache: object = {
    [`/node_modules/${file}`]: { exports: { Pool: { prototype } } },
    [`/other-version/node_modules/${file}`]: { exports: { prototype: {} } },
    '/pool.js': {},
  };
  const running = { loader: { Module: { _cache } } } as RunningProgram;
  const usageAfter = (port: number) => {
    watchPools(running, port);
    expect(prototype[method]?.call(fields)).toBe('result');
    return poolsOf(running);
  };
  expect([80, 5432].map(usageAfter)).toEqual([[], [{ name, checkedOut: [busy], waiting: 2 }]]);
  const value = prototype[method];
  watchPools(running, 3306);
  expect(Object.getOwnPropertyDescriptor(prototype, method)).toMatchObject({
    value,
    writable: true,
    configurable: true,
  });
});

it('finds the socket of a connection of pg or mysql2', () => {
  expect([{ connection: { stream: busy } }, { stream: idle }, {}].map(socketOf)).toEqual([
    busy,
    idle,
    undefined,
  ]);
});
