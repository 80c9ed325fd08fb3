import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { POSTGRES } from '../../../../programs/databases/shared/sql-tokens.ts';
import { statementsOf } from '../../../../programs/api/sql.ts';
import { ExperimentHub } from '../../testing/experiment-hub.ts';
import { ShopServers } from '../../testing/shop-servers.ts';
import { connect } from '../../testing/sql-clients.ts';
import { outsideEffectOf } from './postgres-outside-effects.ts';

const servers = new ShopServers();
const isBlocked = (sql: string): boolean => statementsOf(sql, POSTGRES).some((each) => outsideEffectOf(each));

/** The commands that act within their database or their session. */
const LOCAL =
  /^(?:(?:create|alter|drop) (?:access method|aggregate|cast|collation|conversion|default privileges|domain|event trigger|extension|foreign .*|function|index|language|large object|materialized view|operator.*|policy|procedure|publication|routine|rule|schema|sequence|server|statistics|table|table as|text search .*|transform|trigger|type|user mapping|view)|abort|analyze|begin|call|close|cluster|commit|deallocate|declare|delete|discard|end|execute|explain|fetch|import foreign schema|insert|listen|lock|merge|move|notify|prepare|reassign|refresh materialized view|reindex|release savepoint|reset|rollback|rollback to savepoint|savepoint|select|select into|set.*|show|start transaction|table|truncate|unlisten|update|vacuum|values|with)$/;
/** The commands that act outside only in some forms, with one such form and one that stays inside. */
const MIXED: Record<string, string[]> = {
  comment: ["comment on role lockstep is 'new'", "comment on table items is 'new'"],
  copy: ["copy items to '/file'", 'copy items to stdout'],
  do: ['do $$ begin create role new; end $$', 'do $$ begin update items set stock = 1; end $$'],
  grant: ['grant pg_monitor to lockstep', 'grant select on items to public'],
  revoke: ['revoke connect on database postgres from public', 'revoke select on items from public'],
  'security label': ["security label on role lockstep is 'new'", "security label on table items is 'new'"],
};
/** The restricted functions that only read, or act on their own session or database. */
const LOCAL_FUNCTION =
  /^(?:lo_import|pg_(?:ls_\w+|read_\w+|stat_file|stat_have_stats|config|current_logfile|get_\w+|show_\w+|hba_file_rules|ident_file_mappings|replication_origin_(?:oid|progress|session_(?:is_setup|progress|reset)|xact_\w+)))$/;

it("classifies each of PostgreSQL's commands", () => {
  const help = execFileSync('psql', ['-X', servers.url('shop'), '-c', '\\h'], { encoding: 'utf8' });
  const commands = help
    .toLowerCase()
    .split(/\s{2,}|\n/)
    .slice(1)
    .filter((name) => name !== '');
  expect(commands).toContain('alter system');
  expect(
    commands.filter((name) => !(name in MIXED) && LOCAL.test(name) === isBlocked(`${name} for`)),
  ).toEqual([]);
  for (const forms of Object.values(MIXED)) expect(forms.map(isBlocked)).toEqual([true, false]);
});

it('classifies each function that only privileged roles may call', () => {
  const names = servers
    .sql("select distinct proname from pg_proc where not has_function_privilege('public', oid, 'execute')")
    .split('\n');
  expect(names).toContain('lo_export');
  expect(names.filter((name) => LOCAL_FUNCTION.test(name) === isBlocked(`select ${name}()`))).toEqual([]);
});

it.each([
  "update items set stock = case when true then load else checkpoint end where name = 'create role a'",
  "insert into orders (item) values ('alter system')",
])('lets %s pass', (sql) => expect(isBlocked(sql)).toBe(false));

describe.each([false, true])('an experiment (disposable: %s)', (isDisposable) => {
  it('gets an error for each command for the whole server, changes nothing, and keeps its connection', async () => {
    const folder = servers.sql('show data_directory');
    const state = (): unknown => [
      readdirSync(folder),
      servers.sql("select rolname, shobj_description(oid, 'pg_authid') from pg_roles", 'postgres'),
      servers.sql('select * from pg_auth_members, pg_file_settings', 'postgres'),
      servers.sql("select datname, datacl from pg_database where datname not like 'lockstep%'", 'postgres'),
      servers.sql('select slot_name from pg_replication_slots', 'postgres'),
    ];
    const url = new URL(servers.url('shop'));
    const hub = new ExperimentHub('postgres', Number(url.port), isDisposable);
    url.port = String(await hub.port());
    const client = await connect(url.href);
    onTestFinished(() => void client.close());
    const before = state();
    hub.isExperimenting = true;
    const ways: [string, string[]?][] = [
      ...['comment', 'do', 'grant', 'revoke'].map((name): [string] => [MIXED[name][0]]),
      ['select 1; create role new'],
      ['create database new'],
      ["alter system set work_mem = '5MB'"],
      [`copy items to '${folder}/new'`],
      ['select lo_export(lo_create(0), $1)', [`${folder}/new`]],
      ['select pg_create_physical_replication_slot($1)', ['new']],
    ];
    for (const way of ways) await expect(client.query(...way)).rejects.toThrow('Lockstep_blocks_');
    expect(await client.query('select 1 as one')).toEqual([[1, [{ one: 1 }]]]);
    expect(state()).toEqual(before);
    expect(hub.blocked).toHaveLength(ways.length);
  });
});
