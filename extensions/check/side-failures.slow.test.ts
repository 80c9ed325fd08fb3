import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { plainPaint } from '../../reports/index.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { checkSummary } from './report/check-summary.ts';
import { CORRECT, OVERSELLS, PASSED, SQL_INVARIANT, STATE, checked, later } from './testing/stock-service.ts';

/** The check sends invalid requests to judge this service's race, which the user has accepted. */
const withRace = (onUnknown: string) => ({
  handler: `if (request.url !== '/items/1') { if (/^.items.\\d+$/.test(request.url)) { ${onUnknown} } return 404; }
    if ((await query('select stock from items'))[0].stock < 1) return 409;
    ${OVERSELLS}`,
  flow: "await send('POST', '/items/1');",
  files: { 'lockstep/check.yaml': 'accept:\n  - race POST /items/:id (items)\n' },
});

describe("check's own invalid requests", { timeout: 120_000 }, () => {
  it('fail a service that they crash', async () => {
    const { findings } = await checked(withRace("setImmediate(() => { throw new Error('no item'); });"));
    expect(findings).toMatchObject([
      {
        id: expect.stringMatching(/^crash \(.*no item/) as string,
        subjects: [{ request: { path: '/items/987654' } }],
      },
    ]);
  });

  it('fail a service whose assertion they violate', async () => {
    const { ids } = await checked(withRace("always('the item exists', false);"));
    expect(ids).toEqual(['violation POST /items/:id (the-item-exists)']);
  });

  it("are not taken for the system's requests, about whose responses an invariant is", async () => {
    const options = `requests: { ann: [{ method: 'POST', url: 'http://app:8080/items/{unique}' }] },
      properties: [always('found', ({ responses }) => responses.every(({ response }) => response.status !== 404))]`;
    expect(await checked({ ...withRace(''), options })).toMatchObject(PASSED);
  });
});

describe('while the service is idle, a check', { timeout: 120_000 }, () => {
  it('fails on a crash in a timer, and blames no request', async () => {
    const report = await checked({ start: later(25, "throw new Error('no report');") });
    expect(checkSummary(report, plainPaint, false).slice(0, 4).join('\n')).toMatchInlineSnapshot(`
      "CRASH  without requests
        while idle    the service exits: Error: no report at app.mjs:8:34

        cause   a promise is rejected, and has no handler"
    `);
  });

  it('fails on a job that violates an invariant', async () => {
    const start = later(25, "await query('update items set stock = -1');");
    expect((await checked({ start, db: SQL_INVARIANT })).ids).toEqual([
      'violation without requests (no-stock-is-below-zero)',
    ]);
  });

  it('fails on a crash long after a request', async () => {
    const handler = `${later(25, "throw new Error('no receipt');")} ${CORRECT}`;
    expect((await checked({ handler })).findings).toMatchObject([
      { id: expect.stringMatching(/^crash \(.*no receipt/) as string, title: 'POST /orders' },
    ]);
  });

  it('cannot decide a job whose assertion only the restoring of the data breaks', async () => {
    const start = `let least = Infinity;
      setInterval(() => query('select stock from items').then(([{ stock }]) => {
        always('stock never rises', stock <= least);
        least = stock;
      }, () => {}), 500);`;
    expect(await checked({ start })).toMatchObject({
      verdict: 'incomplete',
      omissions: [expect.stringContaining("'unproven violation (stock-never-rises)'")],
    });
  });

  it('cannot decide an invariant that expects requests by some time', async () => {
    const options = `properties: [always('sold soon', ({ now, state }) => now < 20e6 || state('db')?.[0]?.stock === 0)]`;
    expect(await checked({ db: STATE, options })).toMatchObject({
      verdict: 'incomplete',
      ids: [],
      minor: [{ id: 'violation without requests (sold-soon)' }],
    });
  });
});

it('the experiment of a single request passes after a fix', { timeout: 120_000 }, async () => {
  const { findings, sandbox } = await checked({ handler: OVERSELLS, stock: 0, db: SQL_INVARIANT });
  const file = findings.flatMap((each) => ('files' in each ? each.files.experiment : []))[0] ?? '';
  const app = join(sandbox.directory, 'app.mjs');
  writeFileSync(app, readFileSync(app, 'utf8').replace(OVERSELLS, CORRECT));
  await sandbox.run(createBackend(sandbox.host()), '--system', file, '--seed', '1');
  expect(sandbox.stdout).toMatch(/^PASSED/);
});
