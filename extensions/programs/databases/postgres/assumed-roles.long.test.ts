import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { campaignIn, server } from '../../../../gates/testing/small-campaigns.ts';

const appWith = (migration = '') =>
  server(
    "await pool.query('table notes')",
    `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
  const pool = new pg.Pool({ host: 'db', user: 'app', database: 'app' });
  await pool.query(${JSON.stringify(migration)});`,
  );
const SYSTEM = "...serviceOf(program('./app.mjs'), { db: postgres({ schema: './schema.sql' }) })";
const SECURED = 'alter table notes enable row level security;';
const FORCED = `${SECURED} alter table notes force row level security;`;
const POLICY = `${SECURED} create policy own on notes using (tenant = current_setting('app.tenant', true));`;

it.each([
  ['a policy for all roles', POLICY, 'incomplete'],
  ['forced row-level security', FORCED, 'incomplete'],
  ['a policy, and a grant to the role', `${POLICY} grant select on notes to app;`, 'passed'],
  ['a policy that the role bypasses', `${POLICY} create role app login superuser bypassrls;`, 'passed'],
  ['a policy for another role', `${SECURED} create policy own on notes to guest using (true);`, 'incomplete'],
  ['no row-level security', '', 'passed'],
])('judges a service whose schema has %s', (_name, sql, outcome) => expectOutcome(sql, '', outcome));

it.each([
  ['enables', SECURED, 'passed'],
  ['forces', FORCED, 'incomplete'],
])('judges a service that %s row-level security at its start', (_name, sql, outcome) =>
  expectOutcome('', sql, outcome),
);

async function expectOutcome(schema: string, migration: string, outcome: string) {
  const sandbox = new Sandbox();
  const files = {
    'app.mjs': appWith(migration),
    'schema.sql': `create table notes (tenant text); ${schema}`,
  };
  const result = await campaignIn(sandbox, SYSTEM, { files, seeds: 1 }).finally(() => sandbox.remove());
  expect(result.outcome).toBe(outcome);
  expect(result.undecided.includes('does not name the role app')).toBe(outcome === 'incomplete');
}
