import { execFile } from 'node:child_process';
import { appendFileSync, chownSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { RealServer, DifferentialSubject } from '../../shared/testing/differential.ts';
import { findServerFolder, serverUser } from '../installation.ts';
import { postgres } from '../postgres.ts';

const STATEMENTS = [
  ...['begin', 'begin isolation level repeatable read', 'begin isolation level serializable'],
  ...['commit', 'commit', 'rollback', 'savepoint s', 'rollback to s', 'select 1 / 0'],
  ...[1, 2].flatMap((id) => [
    `begin; select balance from accounts where id = ${id} for update`,
    `update accounts set balance = balance + 1 where id = ${id} returning balance`,
    `update accounts set balance = balance - 6 where id = ${id} returning balance`,
    `insert into orders (name) values ('${id}') returning id`,
  ]),
  ...['select sum(balance) from accounts', 'begin; lock table accounts', 'select pg_advisory_lock(1)'],
  ...['insert into orders default values returning id', "insert into jobs values ('mail')"],
];

async function start(port: number): Promise<RealServer> {
  const user = serverUser();
  const data = mkdtempSync(join(tmpdir(), 'lockstep-differential-'));
  if (user !== null) chownSync(data, user.uid, user.gid);
  const run = (name: string, ...args: string[]) =>
    promisify(execFile)(join(findServerFolder(), name), ['-D', data, ...args], { ...user, cwd: '/' });
  await run('initdb', '-U', 'postgres', '-A', 'trust', '-N');
  const settings = {
    listen_addresses: '127.0.0.1',
    port,
    unix_socket_directories: '',
    fsync: 'off',
    autovacuum: 'off',
    checkpoint_timeout: '1d',
  };
  for (const [name, value] of Object.entries(settings))
    appendFileSync(join(data, 'postgresql.conf'), `${name} = '${value}'\n`);
  const control = (command: string) =>
    run('pg_ctl', command, '-w', '-m', 'immediate', '-l', join(data, 'log'));
  await control('start');
  return {
    crash: async () => void (await control('restart')),
    async stop() {
      await control('stop');
      rmSync(data, { recursive: true });
    },
  };
}

export const POSTGRES: DifferentialSubject = {
  client: join(import.meta.dirname, 'sessions.mjs'),
  statements: STATEMENTS,
  url: (host) => `postgres://postgres@${host}/postgres`,
  node: () => postgres(),
  start,
};
