import { existsSync } from 'node:fs';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { MARIADB } from '../../../../programs/databases/shared/sql-tokens.ts';
import { installClients } from '../../../../programs/databases/shared/testing/install-clients.ts';
import { statementsOf } from '../../../../programs/api/sql.ts';
import { ExperimentHub } from '../../testing/experiment-hub.ts';
import { IS_MYSQL, TestMariadb } from '../../testing/mariadb-server.ts';
import { connect, runSql } from '../../testing/sql-clients.ts';
import { outsideEffectOf } from './mariadb-outside-effects.ts';

const server = new TestMariadb();
beforeAll(() => installClients('mysql2'));

/** The counters of the commands that only read, or act within their database or their session. */
const LOCAL =
  /^(?:(?:create|alter|drop|rename)_(?:event|function|index|package\w*|procedure|sequence|table|temporary_table|trigger|view)|admin_commands|analyze|begin|call_procedure|change_db|check|checksum|commit|compound_sql|dealloc_sql|delete\w*|do|empty_query|execute_\w+|get_diagnostics|ha_\w+|help|insert\w*|load|(?:un)?lock_tables|multi|optimize|prepare_sql|release_savepoint|repair|replace\w*|(?:re)?signal|rollback\w*|savepoint|select|set_option|show_\w+|stmt_\w+|truncate|update\w*|xa_(?!prepare)\w+)$/;
/** A statement for each counter whose name is not the start of one. */
const SPELLINGS: Record<string, string> = {
  assign_to_keycache: 'cache index items in default',
  create_udf: "create function own returns string soname 'own.so'",
  preload_keys: 'load index into cache items',
};

it.skipIf(IS_MYSQL)("classifies each of MariaDB's commands", async () => {
  const [rows] = JSON.parse(await runSql(server.url, "show global status like 'Com\\_%'")) as {
    Variable_name: string;
  }[][];
  const names = rows.map(({ Variable_name: name }) => name.slice('Com_'.length));
  const isBlocked = (name: string): boolean =>
    statementsOf(SPELLINGS[name] ?? name.replace('_db', '_database').replaceAll('_', ' '), MARIADB).some(
      (statement) => outsideEffectOf(statement),
    );
  expect(names).toContain('create_user');
  expect(names.filter((name) => LOCAL.test(name) === isBlocked(name))).toEqual([]);
});

it.each([false, true])(
  'gives an experiment an error for each command for the whole server, and changes nothing (disposable: %s)',
  async (isDisposable) => {
    await runSql(server.url, 'create database if not exists shop');
    const [[{ folder }]] = JSON.parse(await runSql(server.url, 'select @@datadir as folder')) as {
      folder: string;
    }[][];
    const state = (): Promise<string> =>
      runSql(
        server.url,
        "select user from mysql.user where user = 'new'",
        'select @@max_connections',
        "show databases like 'new'",
      );
    const url = new URL(`${server.url}/shop`);
    const hub = new ExperimentHub('mariadb', Number(url.port), isDisposable);
    url.port = String(await hub.port());
    const client = await connect(url.href);
    onTestFinished(() => client.close());
    const before = await state();
    hub.isExperimenting = true;
    const ways: [string, string[]?][] = [
      ['select 1; create user new'],
      ['create database new'],
      ['set global max_connections = 77'],
      ['set global max_connections = 77', []],
      ["prepare own from 'create user new'"],
      [`select 1 into outfile '${folder}/file'`],
    ];
    for (const way of ways) await expect(client.query(...way)).rejects.toThrow('Lockstep_blocks_');
    expect(await client.query('select 1 as one')).toEqual([{ one: 1 }]);
    expect(await state()).toBe(before);
    expect(existsSync(`${folder}/file`)).toBe(false);
    expect(hub.blocked).toHaveLength(ways.length);
  },
);
