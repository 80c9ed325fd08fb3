import { execFile } from 'node:child_process';
import { appendFileSync, chownSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import fc from 'fast-check';
import { expect } from 'vitest';
import { availablePorts } from '../../../../live/index.ts';
import { program } from '../../../runtime/program.ts';
import { simulate } from '../../../script/simulate.ts';
import { installedServer, serverUser } from '../installation.ts';
import { postgres } from '../postgres.ts';

const CLIENT = join(import.meta.dirname, 'sessions.mjs');

const SCHEMA = `
  create table accounts (id int primary key, balance int check (balance >= 0));
  insert into accounts values (1, 10), (2, 10);
  create table orders (id serial primary key, name text unique);
  create unlogged table jobs (name text)`;

const TABLES = `select ${['accounts', 'orders', 'jobs'].map((table) => `(select json_agg(t order by t) from ${table} t) as ${table}`).join(', ')}`;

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

type Step = 'crash' | readonly [session: string, sql: string | null];

const session = fc.constantFrom('a', 'b', 'c');
const SCRIPT: fc.Arbitrary<Step[]> = fc.array(
  fc.oneof(
    { weight: 100, arbitrary: fc.tuple(session, fc.constantFrom(...STATEMENTS)) },
    { weight: 18, arbitrary: fc.tuple(session, fc.constant(null)) },
    { weight: 3, arbitrary: fc.constant('crash' as const) },
  ),
  { minLength: 12, maxLength: 30 },
);

/** A server, and `sessions.mjs` as its client. */
interface Target {
  readonly url: string;
  call(name: string, ...args: unknown[]): Promise<unknown>;
  crash(): Promise<void>;
}

/** Each step with its outcome, and then the tables. */
async function transcript(script: readonly Step[], target: Target): Promise<unknown[]> {
  const lines: unknown[] = [];
  await target.call('begin', target.url, SCHEMA);
  for (const step of script) {
    if (step === 'crash') {
      await target.call('beforeCrash');
      await target.crash();
      await target.call('afterCrash');
    }
    lines.push(JSON.stringify(step === 'crash' ? step : [step, await target.call('step', ...step)]));
  }
  return [...lines, await target.call('end', TABLES)];
}

async function onRealServer(scripts: readonly Step[][]): Promise<unknown[][]> {
  const [user, [port = 0]] = [serverUser(), await availablePorts([0])];
  const data = mkdtempSync(join(tmpdir(), 'lockstep-differential-'));
  if (user !== null) chownSync(data, user.uid, user.gid);
  const run = (name: string, ...args: string[]) =>
    promisify(execFile)(join(installedServer(), name), ['-D', data, ...args], { ...user, cwd: '/' });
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
  const client = (await import(CLIENT)) as Record<string, (...args: unknown[]) => unknown>;
  const target: Target = {
    url: `postgres://postgres@127.0.0.1:${port}/postgres`,
    call: async (name, ...args) => await client[name]?.(...args),
    crash: async () => void (await control('restart')),
  };
  await control('start');
  try {
    const transcripts = [];
    for (const script of scripts) transcripts.push(await transcript(script, target));
    return transcripts;
  } finally {
    await target.call('afterCrash');
    await control('stop');
    rmSync(data, { recursive: true });
  }
}

/** Scripts in one simulation. */
const BATCH = 8;

/** Runs random scripts against a real server and against the simulated node. Returns how often the rare outcomes occurred. */
export async function expectSameAsRealServer(count: number, seed: number) {
  const scripts = fc.sample(SCRIPT, { seed, numRuns: count, unbiased: true });
  const expected = await onRealServer(scripts);
  const [db, client] = [postgres(), program(CLIENT)];
  for (let first = 0; first < count; first += BATCH) {
    const found: unknown[][] = [];
    await simulate(seed + first, async (world) => {
      await world.start('db', db);
      await world.start('client', client);
      const target: Target = {
        url: 'postgres://postgres@db/postgres',
        call: (name, ...args) => world.call('client', name, ...args),
        async crash() {
          await world.crash('db');
          await world.restart('db');
          await world.sleep('1s');
        },
      };
      for (const script of scripts.slice(first, first + BATCH)) found.push(await transcript(script, target));
    });
    expect(found).toEqual(expected.slice(first, first + BATCH));
  }
  const occurrences = (text: string) => expected.flat().filter((line) => String(line).includes(text)).length;
  return {
    abandoned: occurrences('still blocked'),
    crashes: occurrences('crash'),
    blocked: occurrences('"blocked'),
  };
}
