import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { formatAddress } from '../messages/messages.ts';
import type { Target } from '../messages/messages.ts';
import { redirectPostgresProgram } from './postgres-programs.ts';

const PASSWORDS = 'db:7:*:app:first\ndb:5432:*:a@b:second\nlocalhost:*:*:*:local';

it.each([
  ['-h db -p 7 -U app shop', {}, ['shop'], 'db:7', 'first'],
  [
    '--host=db --port 7 -Uapp --hostile my-host=a -echo',
    {},
    ['--hostile', 'my-host=a', '-echo'],
    'db:7',
    'first',
  ],
  ['-p7', { PGHOST: 'other', PGHOSTADDR: 'db', PGUSER: 'app', PGPASSWORD: 'given' }, [], 'db:7', 'given'],
  ['-h /run', {}, [], '/run/.s.PGSQL.5432', 'local'],
  ['-h db', {}, [], 'db:5432', undefined],
  ['-X', { PGPASSFILE: '/missing' }, ['-X'], 'localhost:5432', undefined],
  ['postgres://a%40b:@db/shop', {}, ['postgres://a%40b:@db/shop'], 'localhost:5432', 'second'],
])('redirects psql %s with %j', (line, variables, rest, server, password) => {
  const servers: string[] = [];
  const HOME = temporaryProject({ '.pgpass': PASSWORDS });
  const { args, env } =
    redirectPostgresProgram({ args: line.split(' '), env: { HOME, ...variables } }, ({ address }: Target) =>
      servers.push(formatAddress(address)),
    ) ?? {};
  expect(args).toEqual(rest);
  expect(servers).toEqual([server]);
  expect(env.PGPASSWORD).toEqual(password);
  expect('PGPASSWORD' in env).toBe(password !== undefined);
  expect(env).toMatchObject({ PGHOST: '127.0.0.1', PGHOSTADDR: '127.0.0.1', PGPORT: '1' });
});

it.each([
  ['host=db', {}],
  ['--dbname=user=app  dbname=shop port=7', {}],
  ['-Xqh', {}],
  ['shop', { PGSERVICE: 'a' }],
])('cannot redirect psql %s with %j', (arg, env) => {
  expect(redirectPostgresProgram({ args: ['-X', arg], env }, () => 1)).toBeNull();
});
