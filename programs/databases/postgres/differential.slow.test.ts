import { expect, it } from 'vitest';
import { expectSameAsRealServer } from './testing/differential.ts';

it('agrees with a real server on random scripts of three sessions', async () => {
  const { abandoned, crashes } = await expectSameAsRealServer(16, 1);
  expect(abandoned).toBeGreaterThan(0);
  expect(crashes).toBeGreaterThan(0);
});
