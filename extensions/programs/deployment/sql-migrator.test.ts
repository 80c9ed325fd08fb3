import { join } from 'node:path';
import { expect, it } from 'vitest';
import { wire } from '../databases/postgres/testing/wire-messages.ts';
import { Server } from '../node/net/net.ts';
import type { Socket } from '../node/net/socket.ts';
import { simulate } from '../script/simulate.ts';
import { inlineProgram } from '../testing/inline-program.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { migration } from './migration.ts';
import { parseDatabaseUrl } from './sql-migrator.ts';

it.each([
  ['postgresql://db', { port: 5432, user: 'postgres', name: 'postgres' }],
  ['mysql://a%20b@db:7/c%20d', { port: 7, user: 'a b', name: 'c d' }],
])('parses %s', (url, target) => {
  expect(parseDatabaseUrl(url)).toMatchObject({ host: 'db', ...target });
});

it('needs a database for every path but that of a program', () => {
  for (const path of ['a.mjs', 'a.ts']) expect(() => migration(path)).not.toThrow();
  expect(() => migration('a.ts.sql')).toThrow('SQL needs its database');
});

it.each([
  [/1\.sql$/, ['create', 'begin', 'fourth', 'commit']],
  [/[134]\.sql$/, []],
])(
  'skips the released files %s, those of the schema, and those that it has applied',
  async (released, expected) => {
    const root = temporaryProject({
      'sql/1.sql': 'first',
      'sql/2.sql': 'second',
      'sql/3.sql': 'third',
      'sql/4.sql': 'fourth',
    });
    const job = migration('sql', { env: { DATABASE_URL: 'postgres://db' } });
    expect(await job.load(() => root, { files: (file) => (released.test(file) ? file : null) })).toMatch(
      /^\W?[\da-f]{16}$/,
    );
    const verbs: string[] = [];
    const accept = (socket: Socket) =>
      socket
        .on('error', () => undefined)
        .on('data', (data: Buffer) => {
          if (data[0] !== 0) verbs.push(data.toString('utf8', 5).split(/\W/)[0]);
          socket.write(wire('D\0\x01\0\0\0\x0djob sql/3.sql'));
          socket.write(wire('Z'));
        });
    await simulate(1, async (world) => {
      await world.start('db', {
        ...inlineProgram(() => new Server(accept).listen(5432)),
        schemaFiles: () => [join(root, 'sql/2.sql')],
      });
      await world.start('job', job);
      await world.upgrade('job');
      expect(verbs).toEqual(expected);
      expect(world.logs('job')).toEqual([]);
      expect(job.properties?.().map(({ name }) => name)).toEqual(['migration-succeeds']);
    });
  },
);

it('fails and starts again while its host is unknown', () =>
  simulate(1, async (world) => {
    await world.start('job', migration('./testing/migrations', { env: { DATABASE_URL: 'postgres://db' } }));
    await world.inject({ kind: 'restart', node: 'job', version: 'next' });
    await world.until(() => world.logs('job').length === 2);
    expect(world.logs('job')[1]).toContain('ENOTFOUND db');
  }));
