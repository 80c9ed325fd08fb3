import { expect, it } from 'vitest';
import { POSTGRES } from './postgres/testing/differential.ts';
import { REDIS } from './redis/testing/differential.ts';
import { expectSameAsRealServer } from './shared/testing/differential.ts';

it('postgres() agrees with a real server on random scripts', async () => {
  const count = await expectSameAsRealServer(POSTGRES, 24, 1);
  expect([count('still blocked'), count('crash')]).not.toContain(0);
});

it('redis() agrees with a real server on random scripts', async () => {
  const count = await expectSameAsRealServer(REDIS, 24, 1);
  expect([count('abandoned'), count('released'), count('crash')]).not.toContain(0);
});
