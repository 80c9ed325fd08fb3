import { expect, it } from 'vitest';
import { expectSameAsRealServer, freshSeed } from '../shared/testing/differential.ts';
import { installClients } from '../shared/testing/install-clients.ts';
import { MARIADB } from './testing/differential.ts';

it('agrees with a real server on 2,000 random scripts', { timeout: 3_600_000 }, async () => {
  installClients(
    'mysql2',
    `${import.meta.dirname}/testing/sessions.mjs`,
    `${import.meta.dirname}/../shared/testing/session-steps.mjs`,
  );
  const count = await expectSameAsRealServer(MARIADB, 2_000, freshSeed());
  for (const text of ['still blocked', 'crash']) expect(count(text), text).not.toBe(0);
});
