import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import {
  INSERT,
  SCHEMA,
  UNLESS_DUPLICATE,
  paused,
  withDatabase,
} from '../dev/reasons/testing/database-errors.ts';
import { campaignIn } from './testing/small-campaigns.ts';

async function outcomeOf(parts: string, files: Record<string, string>): Promise<unknown> {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return (await campaignIn(sandbox, parts, { files, seeds: 1 })).outcome;
}

it('a fault excuses the 500 after a timeout, although the service has handled a duplicate key', async () => {
  const handler = `await ${INSERT}; await ${INSERT}${UNLESS_DUPLICATE}; status = 200;`;
  const files = { ...SCHEMA, 'app.mjs': withDatabase(handler, 'query_timeout: 1000') };
  expect(await outcomeOf(paused(), files)).toBe('passed');
});

it('the 500 of a query that a standby has cancelled is no error without a fault', async () => {
  const handler = `if (request.url === '/import') await db.query('truncate users');
    else await replica.query('select pg_sleep(2), count(*) from users');`;
  const nodes =
    "{ db: postgres({ schema: './schema.sql', replicas: true }), replica: postgres({ replicaOf: 'db' }) }";
  const parts = `...serviceOf(program('./app.mjs'), ${nodes}), duration: '15s', generate: () => ({
    requests: [[1, 'import'], [6, 'report'], [7, 'import'], [10, 'report']].map(([at, path]) => ({ at: at * SECOND, node: 'ann', body: { url: 'http://app/' + path } })),
  })`;
  expect(await outcomeOf(parts, { ...SCHEMA, 'app.mjs': withDatabase(handler) })).toBe('passed');
});
