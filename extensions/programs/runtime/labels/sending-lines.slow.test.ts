import { symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { createBackend } from '../../../../runner/create-backend.ts';

const FILES = {
  'schema.sql': 'create table lamps (stock int); insert into lamps values (1);',
  'system.js': `import { defineSystem, httpClient, postgres, program } from 'lockstep';
const invariants = { 'none is oversold': 'select stock from lamps where stock < 0' };
export default defineSystem({
  nodes: { db: postgres({ schema: './schema.sql', invariants }), api: program('./server.mjs'), ann: httpClient() },
  faults: 'none',
});`,
  'run.mjs': 'export const run = (db, text) => db.query(text);',
  'sell.mjs': `import { run } from './run.mjs';
export async function sell(db) {
  await run(db, 'select stock from lamps');
  await run(db, 'update lamps set stock = -2');
}`,
  'server.mjs': `import { createServer } from 'node:http';
import pg from 'pg'; import { sell } from './sell.mjs';
const pool = new pg.Pool({ connectionString: 'postgres://app@db/shop', max: Number(MAX) });
createServer(async ({ url }, response) => {
  if (url === '/blind') return pool.query('update lamps set stock = -1', () => response.end());
  if (url === '/warm') await pool.query('select 1'); else if (url === '/helped') await sell(pool);
  if (url === '/pooled') {
    const [{ rows }] = await Promise.all([
      pool.query('select stock from lamps'),
      pool.query('select 2'),
    ]);
    if (rows[0].stock > 0) await pool.query('update lamps set stock = stock - 1');
  }
  if (url !== '/buy') return response.end('a page that takes two lines of a report');
  const db = await pool.connect();
  const { rows } = await db.query('select stock from lamps');
  if (rows[0].stock > 0) await db.query('update lamps set stock = stock - 1');
  db.release();
  response.end();
}).listen(8080);`,
};

/** Returns the first screen of a run with these requests, each a path and a time in milliseconds. */
async function screenOf(
  connections: number,
  requests: readonly (readonly [string, number])[],
): Promise<string> {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const scenario = {
    name: 'race',
    summary: 'a race',
    system: './system.js',
    seed: 1,
    duration: '3s',
    recovery: '0s',
    network: { latency: '1ms', order: 'fifo' },
    requests: requests.map(([path, ms]) => ({
      at: `${ms}ms`,
      node: 'ann',
      body: { url: `http://api:8080${path}` },
    })),
  };
  for (const [name, text] of Object.entries({ ...FILES, 'race.yaml': JSON.stringify(scenario) }))
    writeFileSync(join(sandbox.directory, name), text.replace('Number(MAX)', String(connections)));
  symlinkSync(resolve('node_modules'), join(sandbox.directory, 'node_modules'));
  expect(await sandbox.run(createBackend(sandbox.host()), '--scenario', './race.yaml', '--no-shrink')).toBe(
    1,
  );
  return sandbox.stdout.replaceAll(/\s+/g, ' ');
}

it('shows both reads of a race with their line, rather than the requests before it', async () => {
  const pages = [1, 2, 3, 4, 5, 6, 7].map((page) => [`/page/${page}`, 1000 + page] as const);

  const screen = await screenOf(2, [...pages, ['/buy', 2000], ['/buy', 2000]]);

  expect(screen.match(/receives select stock from lamps \(server\.mjs:16\)/g)).toHaveLength(2);
  expect(screen).toContain('stock - 1 (server.mjs:17)');
});

it.each([
  ['new connections', []],
  ['idle connections', [1, 2, 3, 4].map(() => ['/warm', 1000] as const)],
])('shows the line of each pool.query, with %s', async (_title, earlier) => {
  const screen = await screenOf(4, [...earlier, ['/pooled', 2000], ['/pooled', 2000]]);

  expect([...new Set(screen.match(/select stock from lamps \S+/g))]).toEqual([
    'select stock from lamps (server.mjs:9)',
  ]);
  expect(screen).toContain('stock - 1 (server.mjs:12)');
});

it('does not attribute a statement that has waited for a connection to the line that releases it', async () => {
  const screen = await screenOf(1, [
    ['/buy', 2000],
    ['/blind', 2002],
  ]);

  expect(screen).toContain('receives update lamps set stock = -1 from api');
});

it('names the caller before a helper that several lines share', async () => {
  expect(await screenOf(1, [['/helped', 2000]])).toContain('stock = -2 (sell.mjs:4, via run.mjs:1)');
});
