import { afterEach, expect, it, vi } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { connect } from '../../node/net/net.ts';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { SchemaError } from './load-schema.ts';
import { DatabaseMachine } from './machine.ts';
import { postgres } from './postgres.ts';
import { Template } from './template.ts';

afterEach(() => void vi.restoreAllMocks());

const mockTemplate = (migrated = '') => vi.spyOn(Template, 'of').mockResolvedValue({ migrated });

it.each(['', 1])('refuses the database name %j', (database) => {
  expect(() => postgres({ database })).toThrow('database must be a name');
});

it('has a digest of its schema and its migration, in the release that it starts with', async () => {
  const root = temporaryProject({ 'a.sql': 'a', 'b.sql': 'b', 'a.mjs': 'a()', 'b.mjs': 'b()' });
  mockTemplate('+');
  const digestOf = (options: object, earlier?: object) => postgres(options).load(() => root, earlier);
  const digests = await Promise.all(
    [
      { schema: 'a.sql' },
      { schema: 'b.sql' },
      { migrate: 'a.mjs' },
      { migrate: 'b.mjs' },
      { migrate: 'make all' },
    ].map((options) => digestOf(options)),
  );
  expect(new Set(digests.filter((digest) => /^[\da-f]{16}\+$/.test(digest))).size).toBe(5);
  expect(await digestOf({ schema: 'a.sql' }, { files: () => `${root}/b.sql` })).toEqual(digests[1]);
  expect(await digestOf({ database: 'shop' })).toBe('+');
  expect(await digestOf({ replicaOf: 'db' })).toBe('');
});

it('reports the position of an error only if the schema has caused it', async () => {
  const other = new Error('no room');
  mockTemplate()
    .mockRejectedValueOnce(other)
    .mockRejectedValueOnce(new SchemaError('no', 'a.sql', 3));
  await expect(postgres().load()).rejects.toBe(other);
  await expect(postgres().load()).rejects.toHaveProperty('position', { file: 'a.sql', line: 3 });
});

it('recovers its data after a kill or a crash, which takes time, but not after its disk was wiped', () =>
  simulate(1, async (world) => {
    mockTemplate();
    const [db, crash] = [postgres(), vi.spyOn(DatabaseMachine.prototype, 'crash')];
    await world.start('db', db);
    expect(world.now).toBeLessThan(SECOND / 10);
    expect(world.state('db')).toEqual({});
    expect(db.isDatabase).toBe(true);
    await world.kill('db', 'SIGKILL');
    await world.sleep('5s');
    const crashedAt = world.now;
    await world.restart('db');
    expect(world.now - crashedAt).toBeGreaterThan(SECOND / 10);
    expect(crash).toHaveBeenCalledTimes(2);
    await world.inject({ kind: 'diskWipe', node: 'db', for: SECOND });
    await world.sleep('2s');
    expect(crash).toHaveBeenCalledTimes(2);
    // A server without standbys has no port for replication.
    const socket = connect({ host: 'db', port: 5433 }).on('error', () => undefined);
    await world.until(() => socket.destroyed);
  }));

it.each([
  [{ schema: 'a.sql' }, false],
  [{ schema: ['a.sql', 'b.sql'] }, true],
  [{ migrate: 'make all' }, true],
])('looks for stored keep-alive settings only if %j can have made some', async (options, expected) => {
  mockTemplate();
  const [db, crash] = [postgres(options), vi.spyOn(DatabaseMachine.prototype, 'crash')];
  await db.load(() => temporaryProject({ 'a.sql': '', 'b.sql': 'alter system set tcp_user_timeout = 1' }));
  await simulate(1, (world) => world.start('db', db).then(() => world.restart('db')));
  expect(crash.mock.contexts[0]).toHaveProperty('data.mayStoreKeepAlive', expected);
});
