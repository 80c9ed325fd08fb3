import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { PostgresServer } from '../../../../runner/campaign/queue/testing/postgres-server.ts';
import { PASSWORD, RedisServer } from '../../../../runner/campaign/queue/testing/redis-server.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../../platform/testing/temporary-project.ts';
import { checked } from '../../testing/projects.ts';
import type { Checked } from '../../testing/projects.ts';

/** The files of the shop in this folder, for a project. */
export const SHOP_FILES: Readonly<Record<string, string>> = Object.fromEntries(
  readdirSync(import.meta.dirname)
    .filter((name) => /^shop.*\.(?:cjs|sql)$/.test(name))
    .map((name) => [name, readFileSync(join(import.meta.dirname, name), 'utf8')]),
);

export const SHOP_RACE = 'race POST /orders (items)';

/** Returns the first line of the shop that has some text, as a finding shows it. */
export const shopLineOf = (text: string): string =>
  `shop.cjs:${SHOP_FILES['shop.cjs']?.split(text)[0]?.split('\n').length}`;

/** Runs `check --in-place` with a shell command. */
export async function checkedInPlace(
  directory: string,
  line: string,
  ...options: string[]
): Promise<CheckedInPlace> {
  return (await checked(directory, '--in-place', ...options, '--', line)) as CheckedInPlace;
}

export interface CheckedInPlace extends Checked {
  readonly code: number | null;
  readonly ids: readonly string[];
  readonly testRun: { readonly exit: string | null; readonly log: string };
  readonly findings: readonly (Checked['findings'][number] & {
    readonly alias?: string;
    readonly title: string;
    readonly cause: string;
    readonly causeIds: readonly string[];
    readonly repeat: string;
    readonly calls: readonly { readonly by: string; readonly text: string; readonly source: string | null }[];
  })[];
}

/** A PostgreSQL server with the shop's database, and a Redis server, for the tests of one file. */
export class ShopServers {
  private servers: readonly [PostgresServer, RedisServer] | null = null;

  constructor() {
    beforeAll(async () => {
      this.servers = await Promise.all([PostgresServer.start(), RedisServer.start()]);
      this.sql('create database shop', 'postgres');
      this.sql(SHOP_FILES['shop.sql'] ?? '');
    });
    afterAll(() => Promise.all(this.servers?.map((server) => server.remove()) ?? []));
  }

  /** The assignments of the variables that name the servers, as a prefix for a shell command. */
  get variables(): string {
    return `export DATABASE_URL=${this.url('shop')} REDIS_URL=${this.redisUrl};`;
  }

  get redisUrl(): string {
    return this.servers?.[1].url ?? '';
  }

  url(database: string): string {
    return this.servers?.[0].url.replace(/postgres$/, database) ?? '';
  }

  sql(statements: string, database = 'shop'): string {
    return execFileSync('psql', ['-XAtq', '-v', 'ON_ERROR_STOP=1', this.url(database), '-c', statements], {
      encoding: 'utf8',
    }).trim();
  }

  /** Keeps a session open in a database until the end of the test. */
  async openSession(database: string): Promise<void> {
    const psql = spawn('psql', ['-X', this.url(database)]);
    psql.stdin.write('select 1;\n');
    await once(psql.stdout, 'data');
    onTestFinished(async () => {
      psql.stdin.end();
      await once(psql, 'exit');
    });
  }

  redis(...command: string[]): string {
    const connection = ['-p', String(this.servers?.[1].port), '-a', PASSWORD, '--no-auth-warning', '--raw'];
    return execFileSync('redis-cli', [...connection, ...command], { encoding: 'utf8' }).trim();
  }

  /** Everything in the shop's database, with the names of all databases and the numbers of Redis's keys. */
  dump(): string {
    const tables = execFileSync('pg_dump', [this.url('shop')], { encoding: 'utf8' }).replace(
      /^\\(?:un)?restrict .*/gm,
      '',
    );
    return [
      tables,
      this.sql('select datname from pg_database order by 1'),
      this.redis('INFO', 'keyspace').replace(/,expires.*/g, ''),
    ].join('\n');
  }

  /** Runs `check --in-place` with a shell command, and with the variables that name these servers. */
  check(directory: string, line: string, ...options: string[]): Promise<CheckedInPlace> {
    return checkedInPlace(directory, `${this.variables} ${line}`, ...options);
  }
}

/** Returns the output of the tests if they have failed. */
export function failedOutput(directory: string, { testRun }: CheckedInPlace): string {
  return testRun.exit === 'exit code 0'
    ? ''
    : `${testRun.exit}\n${readFileSync(join(directory, testRun.log), 'utf8')}`;
}

/** A project with the shop and this repository's packages. Its `test.cjs` runs `code` in an asynchronous function, and exits. */
export function shopProject(code: string, files: ProjectTree = {}): string {
  return temporaryProject({
    ...SHOP_FILES,
    node_modules: `-> ${join(import.meta.dirname, '../../../../node_modules')}`,
    'test.cjs': `const assert = require('node:assert');
      const { login, pool, query, routes } = require('./shop.cjs');
      const { postTo, testShop, withShop } = require('./shop-test.cjs');
      (async () => { ${code} })().then(() => process.exit());`,
    ...files,
  });
}
