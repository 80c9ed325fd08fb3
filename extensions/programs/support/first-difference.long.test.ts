import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';

const CLIENT = JSON.stringify(resolve('extensions/programs/databases/postgres/testing/client.mjs'));

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

function campaign(sql: string) {
  writeFileSync(
    join(sandbox.directory, 'system.mjs'),
    `import { always, defineSystem, postgres, program } from 'lockstep';
     export default defineSystem({
       nodes: { db: postgres({ invariants: { 'stock is kept': 'table itmes' } }), app: program(${CLIENT}) },
       requests: { app: [{ call: 'query', with: ['postgres://ann@db/shop', ${JSON.stringify(sql)}] }] },
       faults: [],
       properties: [always('it holds', () => true)],
     });`,
  );
  const options = ['--seeds', '1..1', '--jobs', '1', '--duration', '3s', '--no-shrink'];
  return sandbox.run(createBackend(sandbox.host()), '--system', 'system.mjs', ...options);
}

it('names the first SQL statement whose response differs between two runs of one seed', async () => {
  expect(await campaign("select pg_read_file('/proc/sys/kernel/random/uuid')")).toBe(EXIT.notDeterministic);
  expect(sandbox.stderr).toMatch(/response of db to app's select\s+pg_read_file/);
  expect(sandbox.stderr).not.toContain('property');
});

it('repeats the random values of extensions, and names an invariant that could never be checked', async () => {
  await campaign(`
    create extension if not exists pgcrypto; create extension if not exists "uuid-ossp";
    select gen_random_bytes(9), gen_salt('bf'), pgp_sym_encrypt('a', 'b'), uuid_generate_v4(), uuid_generate_v1mc()`);
  expect(sandbox.stderr).toBe('');
  expect(sandbox.stdout).toMatch(/'stock is kept' could not be checked: relation\s+"itmes"/);
});
