import { expect, it } from 'vitest';
import { POSTGRES } from './postgres/testing/differential.ts';
import { REDIS } from './redis/testing/differential.ts';
import { expectSameAsRealServer } from './shared/testing/differential.ts';

it('postgres() agrees with a real server on random scripts', async () => {
  const count = await expectSameAsRealServer(POSTGRES, 24, 1);
  for (const text of ['still blocked', 'crash']) expect(count(text), text).not.toBe(0);
});

it('redis() agrees with a real server on random scripts', async () => {
  const count = await expectSameAsRealServer(REDIS, 24, 1);
  for (const text of ['abandoned', 'released', 'crash']) expect(count(text), text).not.toBe(0);
});
