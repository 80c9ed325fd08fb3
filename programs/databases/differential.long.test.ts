import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { MARIADB } from './mariadb/testing/differential.ts';
import { installClients } from './mariadb/testing/install-clients.ts';
import { POSTGRES } from './postgres/testing/differential.ts';
import { REDIS } from './redis/testing/differential.ts';
import { expectSameAsRealServer } from './shared/testing/differential.ts';

const SCRIPTS = 2_000;
const OPTIONS = { timeout: 3_600_000 };

/** Each commit tries other scripts. */
const SEED = Number.parseInt(
  execFileSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }).slice(0, 7),
  16,
);

it('postgres() agrees with a real server on random scripts', OPTIONS, async () => {
  const count = await expectSameAsRealServer(POSTGRES, SCRIPTS, SEED);
  expect([count('still blocked'), count('crash')]).not.toContain(0);
});

it('mariadb() agrees with a real server on random scripts', OPTIONS, async () => {
  installClients('sessions.mjs');
  const count = await expectSameAsRealServer(MARIADB, SCRIPTS, SEED);
  expect([count('still blocked'), count('crash')]).not.toContain(0);
});

it('redis() agrees with a real server on random scripts', OPTIONS, async () => {
  const count = await expectSameAsRealServer(REDIS, SCRIPTS, SEED);
  expect([count('abandoned'), count('released'), count('crash')]).not.toContain(0);
});
