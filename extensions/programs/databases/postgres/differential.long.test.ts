import { expect, it } from 'vitest';
import { expectSameAsRealServer, freshSeed } from '../shared/testing/differential.ts';
import { POSTGRES } from './testing/differential.ts';

it('agrees with a real server on 2,000 random scripts', { timeout: 3_600_000 }, async () => {
  const count = await expectSameAsRealServer(POSTGRES, 2_000, freshSeed());
  for (const text of ['still blocked', 'crash']) expect(count(text), text).not.toBe(0);
});
