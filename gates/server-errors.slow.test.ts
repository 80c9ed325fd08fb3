import { createRequire } from 'node:module';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { campaignIn, server, testCases } from './testing/small-campaigns.ts';

/** A service whose route responds with 500 if `handler` throws. */
const withDatabase = (handler: string, options = ''): string =>
  server(
    `try { ${handler} } catch { status = 500; }`,
    `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
    const [db, replica] = ['db', 'replica'].map((host) => new pg.Pool({ host, user: 'app', database: 'app', ${options} }));`,
  );

async function outcomeOf(parts: string, files: Record<string, string>): Promise<unknown> {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return (await campaignIn(sandbox, parts, { files, seeds: 1 })).outcome;
}

const SCHEMA = { 'schema.sql': 'create table users (name text primary key);' };
const INSERT = "db.query('insert into users values ($1)', [request.url])";
const signUp = (insert: string): string =>
  `if ((await db.query('select from users where name = $1', [request.url])).rowCount > 0) status = 409; else await ${insert};`;
const UNLESS_DUPLICATE = ".catch((error) => { if (error.code !== '23505') throw error; status = 409; })";

/** The two requests for `/bob` overlap only because the database pauses. */
const paused = (app = "program('./app.mjs')"): string =>
  `...serviceOf(${app}, { db: postgres({ schema: './schema.sql' }) }), faults: ['pause'], duration: '10s', generate: () => ({
    faults: [{ at: 2 * SECOND, fault: { kind: 'pause', node: 'db', for: 3 * SECOND } }],
    requests: [[1, 'ann'], [1, 'eve'], [2.5, 'bob'], [3.5, 'bob'], [8, 'cem']].map(([at, name]) => ({ at: at * SECOND, node: 'ann', body: { url: 'http://app/' + name } })),
  })`;
const RACY = { ...SCHEMA, 'app.mjs': withDatabase(signUp(INSERT)) };
const says = 'duplicate key value violates unique constraint';

describe('a fault does not excuse a 500', () =>
  testCases(
    {
      'a duplicate key that the service does not handle': {
        wrong: paused(),
        files: RACY,
        rightFiles: { 'app.mjs': withDatabase(signUp(INSERT + UNLESS_DUPLICATE)) },
        seeds: 1,
        says,
      },
      'a duplicate key that is not declared': {
        wrong: paused(),
        right: paused("program('./app.mjs', { tolerate: ['duplicate key'] })"),
        files: RACY,
        seeds: 1,
        says,
      },
    },
    'incomplete',
    'undecided',
  ));

it('a fault excuses the 500 after a timeout, although the service has handled a duplicate key', async () => {
  const handler = `await ${INSERT}; await ${INSERT}${UNLESS_DUPLICATE}; status = 200;`;
  const files = { ...SCHEMA, 'app.mjs': withDatabase(handler, 'query_timeout: 1000') };
  expect(await outcomeOf(paused(), files)).toBe('passed');
});

it('the 500 of a query that a standby has cancelled is no error without a fault', async () => {
  const handler = `if (request.url === '/import') await db.query('truncate users');
    else await replica.query('select pg_sleep(2), count(*) from users');`;
  const nodes =
    "{ db: postgres({ schema: './schema.sql', replicas: true }), replica: postgres({ replicaOf: 'db' }) }";
  const parts = `...serviceOf(program('./app.mjs'), ${nodes}), duration: '15s', generate: () => ({
    requests: [[1, 'import'], [6, 'report'], [7, 'import'], [10, 'report']].map(([at, path]) => ({ at: at * SECOND, node: 'ann', body: { url: 'http://app/' + path } })),
  })`;
  expect(await outcomeOf(parts, { ...SCHEMA, 'app.mjs': withDatabase(handler) })).toBe('passed');
});
