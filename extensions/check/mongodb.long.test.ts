import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { clientFolder, installClients } from '../programs/databases/shared/testing/install-clients.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { checked } from './testing/projects.ts';

beforeAll(() => installClients('mongodb'));

function shop(fixed: 'yes' | 'no' | 'partly', others = ''): string {
  return temporaryProject({
    'shop.mjs': readFileSync(join(import.meta.dirname, 'testing/mongodb-shop.mjs'), 'utf8'),
    'package.json': { type: 'module' },
    node_modules: `-> ${join(clientFolder('mongodb'), 'node_modules')}`,
    'lockstep/system.ts': `
      import { always, defineSystem, mongodb, program, redis } from 'lockstep';
      export default defineSystem({
        nodes: {
          mongo: mongodb({ localhost: 27017 }),
          ${others}
          app: program('../shop.mjs', { cwd: '..', env: { FIXED: '${fixed}' } }),
        },
        properties: [always('nothing', () => true)],
      });
      export const flow = async (send) => {
        for (const path of ['/accounts', '/users', '/transfers']) await send('POST', path);
      };`,
  });
}

it('finds a race and a half-done request in the collections of MongoDB', async () => {
  const { code, ids } = await checked(shop('no'), '--jobs', '1');
  expect(ids).toEqual(['half-done POST /transfers', 'race POST /users (users)']);
  expect(code).toBe(1);
});

it('finds nothing with a unique index and a transaction', async () => {
  const { code, ids } = await checked(shop('yes'), '--jobs', '1');
  expect(ids).toEqual([]);
  expect(code).toBe(0);
});

it('finds a transaction that an error leaves open, and names a replicated database that it cannot compare', async () => {
  const replicated = "cache: redis(), copy: redis({ replicaOf: 'cache' }),";
  const { ids, notes } = await checked(shop('partly', replicated), '--jobs', '1');
  expect(ids).toContain('open-transaction POST /transfers');
  expect(notes).toContainEqual(expect.stringContaining('the data of cache is not compared'));
});
