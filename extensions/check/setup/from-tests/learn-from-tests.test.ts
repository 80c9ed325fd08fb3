import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { writeTables } from './learn-from-tests.ts';

it('writes rows to the folder that Git ignores, even if they have no known secret', () => {
  const tables = { customers: '{"text":[{"name":"Ann"}]}' };
  const contents = { kind: 'postgres', schema: '', tables, sequences: {} } as const;
  expect(writeTables(contents, 'lockstep', temporaryProject({}))).toEqual([
    join('lockstep', 'from-tests', 'schema.sql'),
    join('lockstep', 'recorded', 'rows.sql'),
  ]);
});
