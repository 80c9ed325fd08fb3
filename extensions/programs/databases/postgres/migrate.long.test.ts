import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { postgres } from './postgres.ts';

let decoyConnections = 0;
const decoy = createServer((client) => {
  decoyConnections += 1;
  client.destroy();
}).listen(0, '127.0.0.1');
await once(decoy, 'listening');
afterAll(() => void decoy.close());

const client = program('./testing/query.mjs');
const env = { DB_PORT: String((decoy.address() as AddressInfo).port) };
const migrated = (second: string): ProgramProcess =>
  postgres({
    migrate: {
      command: `node project-migration.mjs first && node project-migration.mjs ${second}`,
      cwd: './testing',
      env,
    },
  });
const db = migrated('second');

async function rowsOf(node: ProgramProcess, statement: string, seed = 1): Promise<Record<string, string>[]> {
  let rows: unknown;
  await simulate(seed, async (world) => {
    await world.start('db', node);
    await world.start('client', client);
    rows = await world.call('client', 'query', statement);
  });
  return rows as Record<string, string>[];
}

it('runs a command against the temporary database, whatever address it names', async () => {
  expect(await rowsOf(db, "select note, current_setting('timezone') zone from log order by at")).toEqual([
    { note: 'first', zone: 'Asia/Tokyo' },
    { note: 'second', zone: 'Asia/Tokyo' },
  ]);
  expect(decoyConnections).toBe(0);
});

it('gives the same result each time, and a digest that depends on the statements', async () => {
  // A different command line makes the migration run again.
  const again = migrated(' second');
  expect(await rowsOf(again, 'select * from log')).toEqual(await rowsOf(db, 'select * from log'));
  expect(await again.load()).toBe(await db.load());
  expect(await migrated('other').load()).not.toBe(await db.load());
});

it('gets the same UUIDs from the server in one pipelined session as in many sessions', async () => {
  const items = (mode: string): Promise<Record<string, string>[]> =>
    rowsOf(
      postgres({ migrate: { command: `node pool-migration.mjs ${mode}`, cwd: './testing' } }),
      'select id, note from items order by n',
    );
  const rows = await items('pipeline');
  expect(await items('reconnect')).toEqual(rows);
  expect(new Set(rows.map(({ id }) => id)).size).toBe(21);
  expect(rows.at(-1)?.['note']).toBe('copied');
});

it.each([
  ['concurrent', 1],
  ['sequential', 0],
])(
  "warns that a migration's rows depend on real time only if its statements run concurrently (here: %s)",
  async (mode, count) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const migrate = { command: `node two-sessions-migration.mjs ${mode}`, cwd: './testing' };
    await rowsOf(postgres({ migrate }), 'select 1');
    expect(warn.mock.calls.filter(([text]) => /several connections at once/.test(String(text)))).toHaveLength(
      count,
    );
  },
);

it('draws the ids of uuid-ossp from the seed', async () => {
  const statement =
    'select uuid_generate_v4() v4, uuid_generate_v1() v1, uuid_generate_v1mc() mc from generate_series(1, 2)';
  const rows = await rowsOf(db, statement);
  expect(await rowsOf(db, statement)).toEqual(rows);
  const ids = [...rows, ...(await rowsOf(db, statement, 2))].flatMap(Object.values);
  expect(new Set(ids).size).toBe(12);
  expect(rows[0]?.['v4']).toMatch(/^.{14}4.{3}-[89ab]/);
  // Noon on 1 January 2026.
  expect(rows[0]?.['v1']).toMatch(/^.{8}-e709-11f0-[89ab]/);
});

it('reports a command that fails or leaves the database empty, with its output', async () => {
  await expect(postgres({ migrate: 'echo no driver >&2; exit 3' }).load()).rejects.toThrow(
    /fails: exit code 3\nno driver$/,
  );
  await expect(postgres({ migrate: 'echo 1 migration was run' }).load()).rejects.toThrow(
    /leaves the database empty: it sent no statement to the database\n1 migration was run$/,
  );
});

it('rejects a migrate option that is blank, has an unknown field, or names a missing env file', async () => {
  expect(() => postgres({ migrate: ' ' })).toThrow('migrate must be a command');
  expect(() => postgres({ migrate: { command: 'make', dir: '.' } as never })).toThrow(
    "there is no option 'dir'",
  );
  await expect(postgres({ migrate: { command: 'make', envFile: '.none' } }).load()).rejects.toThrow(
    'no such file',
  );
  await expect(postgres({ migrate: { command: 'make', cwd: 'none' } }).load()).rejects.toThrow(
    'no such folder',
  );
});
