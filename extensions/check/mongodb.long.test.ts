import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { clientFolder, installClients } from '../programs/databases/shared/testing/install-clients.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { checked } from './testing/projects.ts';

beforeAll(() => installClients('mongodb'));

function shop(isFixed: boolean): string {
  return temporaryProject({
    'shop.mjs': readFileSync(join(import.meta.dirname, 'testing/mongodb-shop.mjs'), 'utf8'),
    'package.json': { type: 'module' },
    node_modules: `-> ${join(clientFolder('mongodb'), 'node_modules')}`,
    'lockstep/system.ts': `
      import { always, defineSystem, mongodb, program } from 'lockstep';
      export default defineSystem({
        nodes: {
          mongo: mongodb({ localhost: 27017 }),
          app: program('../shop.mjs', { cwd: '..', env: { FIXED: '${isFixed ? 'yes' : 'no'}' } }),
        },
        properties: [always('nothing', () => true)],
      });
      export const flow = async (send) => {
        for (const path of ['/accounts', '/users', '/transfers']) await send('POST', path);
      };`,
  });
}

it('finds a race and a half-done request in the collections of MongoDB', async () => {
  const { code, ids } = await checked(shop(false), '--jobs', '1');
  expect(ids).toEqual(['half-done POST /transfers', 'race POST /users (users)']);
  expect(code).toBe(1);
});

it('finds nothing with a unique index and a transaction', async () => {
  const { code, ids } = await checked(shop(true), '--jobs', '1');
  expect(ids).toEqual([]);
  expect(code).toBe(0);
});
