import { createRequire } from 'node:module';
import { server } from '../../../gates/testing/small-campaigns.ts';
import type { Case } from '../../../gates/testing/small-campaigns.ts';

/* Services whose server errors follow those of their database. */

/** A service whose route responds with 500 if `handler` throws. */
export const withDatabase = (handler: string, options = ''): string =>
  server(
    `try { ${handler} } catch { status = 500; }`,
    `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
    const [db, replica] = ['db', 'replica'].map((host) => new pg.Pool({ host, user: 'app', database: 'app', ${options} }));`,
  );

export const SCHEMA = { 'schema.sql': 'create table users (name text primary key);' };
export const INSERT = "db.query('insert into users values ($1)', [request.url])";
const signUp = (insert: string): string =>
  `if ((await db.query('select from users where name = $1', [request.url])).rowCount > 0) status = 409; else await ${insert};`;
export const UNLESS_DUPLICATE =
  ".catch((error) => { if (error.code !== '23505') throw error; status = 409; })";

/** The two requests for `/bob` overlap only because the database pauses. */
export const paused = (app = "program('./app.mjs')"): string =>
  `...serviceOf(${app}, { db: postgres({ schema: './schema.sql' }) }), faults: ['pause'], duration: '10s', generate: () => ({
    faults: [{ at: 2 * SECOND, fault: { kind: 'pause', node: 'db', for: 3 * SECOND } }],
    requests: [[1, 'ann'], [1, 'eve'], [2.5, 'bob'], [3.5, 'bob'], [8, 'cem']].map(([at, name]) => ({ at: at * SECOND, node: 'ann', body: { url: 'http://app/' + name } })),
  })`;
const RACY = { ...SCHEMA, 'app.mjs': withDatabase(signUp(INSERT)) };
const says = 'duplicate key value violates unique constraint';

const SELECT = "await db.query('select 1');";

export const GAPS: Record<string, Case> = {
  'a single connection that is never released, but not one that is kept from the start': {
    wrong:
      "...serviceOf(program('./app.mjs'), { db: postgres({ schema: './schema.sql' }) }), faults: [], duration: '10s'",
    files: {
      ...SCHEMA,
      'app.mjs': withDatabase(`${SELECT} if ((db.count = (db.count ?? 0) + 1) === 8) await db.connect();`),
    },
    rightFiles: { 'app.mjs': withDatabase(`await (db.kept ??= db.connect()); ${SELECT}`) },
    seeds: 1,
    says: 'one connection was taken and never released',
  },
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
};
