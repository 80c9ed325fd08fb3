import { describe, expect, it } from 'vitest';
import { CORRECT, ORDER, PASSED, SQL_INVARIANT, accepting, checked, later } from './testing/stock-service.ts';

const THROW = "throw new Error('late');";
const CRASH = 'crash (Error: late at app.mjs)';
const CRASHED = { verdict: 'violated', ids: [CRASH] };
const incomplete = (text: string) => ({ verdict: 'incomplete', omissions: [expect.stringContaining(text)] });

describe('a check fails', { timeout: 120_000 }, () => {
  it('on a timer that throws after five minutes', async () => {
    expect(await checked({ start: later(300, THROW) })).toMatchObject(CRASHED);
  });

  it('on an interval that violates an invariant after two minutes', async () => {
    const start = "setInterval(() => query('update items set stock = -1').catch(() => {}), 120_000);";
    expect((await checked({ start, db: SQL_INVARIANT })).ids).toEqual([
      'violation without requests (no-stock-is-below-zero)',
    ]);
  });

  it('on the last of a chain of timers', async () => {
    const start = `const retry = (wait) => setTimeout(() => { if (wait > 60_000) ${THROW} retry(2 * wait); }, wait);
      retry(4000);`;
    expect(await checked({ start })).toMatchObject(CRASHED);
  });

  it('on a timer that a request sets for five minutes', async () => {
    expect(await checked({ handler: `${later(300, THROW)} ${CORRECT}` })).toMatchObject(CRASHED);
  });

  it('on a timer that only a fault sets', async () => {
    const handler = `try { ${CORRECT} } catch { ${later(90, THROW)} return 503; }`;
    expect(await checked({ handler })).toMatchObject({
      ...CRASHED,
      findings: [{ trigger: { fault: expect.anything() as unknown } }],
    });
  });

  it('on a timer that only a race sets', async () => {
    const handler = `if (++active > 1) ${later(90, THROW)} try { ${CORRECT} } finally { active -= 1; }`;
    expect(await checked({ start: 'let active = 0;', handler })).toMatchObject({
      ...CRASHED,
      findings: [{ trigger: { schedule: expect.anything() as unknown } }],
    });
  });

  it('on a periodic job whose assertion a fault has broken', async () => {
    const start = "let active = 0; setInterval(() => always('no request is lost', active === 0), 60_000);";
    const handler =
      "active += 1; const row = await take('where stock > 0'); active -= 1; return row ? 201 : 409;";
    expect((await checked({ start, handler })).ids).toEqual(['violation POST /orders (no-request-is-lost)']);
  });

  it('on a crash that needs the earlier requests of the flow', async () => {
    const handler = `if (request.url === '/close') { if (isArmed) setImmediate(() => { ${THROW} }); return 200; }
      if (request.url === '/arm') { isArmed = true; return 200; } ${CORRECT}`;
    const flow = `${ORDER} await send('GET', '/arm'); await send('GET', '/close');`;
    expect(await checked({ start: 'let isArmed = false;', handler, flow })).toMatchObject(CRASHED);
  });
});

describe('a check is incomplete', { timeout: 120_000 }, () => {
  it('if a crash does not appear again after a restart', async () => {
    const handler = `if (++count === 16) setImmediate(() => { ${THROW} }); ${CORRECT}`;
    expect(await checked({ start: 'let count = 0;', handler })).toMatchObject(
      incomplete(`'unproven ${CRASH}'`),
    );
  });

  it("if such a crash comes from a request's timer after its experiment", async () => {
    const handler = `if (++count === 6) ${later(4, THROW)} ${CORRECT}`;
    expect(await checked({ start: 'let count = 0;', handler })).toMatchObject(
      incomplete(`'unproven ${CRASH}'`),
    );
  });

  it('if that timer uses the database before it crashes', async () => {
    const late = later(4, `await query('select 1').catch(() => {}); ${THROW}`);
    const handler = `if (++count === 6) ${late} ${CORRECT}`;
    expect(await checked({ start: 'let count = 0;', handler })).toMatchObject(
      incomplete(`'unproven ${CRASH}'`),
    );
  });

  it('if a timer crashes without the row of its request, which a restore removes', async () => {
    const start = "await query('create table if not exists orders (id serial primary key)');";
    const read = 'await query(`select id from orders where id = ${id}`).then(([row]) => row.id, () => {});';
    const handler = `const [{ id }] = await query('insert into orders default values returning id');
      ${later(4, read)} return 201;`;
    expect(await checked({ start, handler })).toMatchObject(incomplete("'unproven crash (TypeError"));
  });

  it('if a request sets a timer that is too long to wait for', async () => {
    expect(await checked({ handler: `${later(3600, THROW)} ${CORRECT}` })).toMatchObject(
      incomplete("'unchecked timers in app.mjs'"),
    );
  });
});

describe('a check passes', { timeout: 120_000 }, () => {
  it('a long timer that the accept file allows', async () => {
    const files = accepting('unchecked timers in app.mjs');
    expect(await checked({ handler: `${later(3600, '')} ${CORRECT}`, files })).toMatchObject(PASSED);
  });

  it('a long timer that does not keep the process alive', async () => {
    expect(await checked({ handler: `setTimeout(() => {}, 900_000).unref(); ${CORRECT}` })).toMatchObject(
      PASSED,
    );
  });

  it('a timeout that each request clears', async () => {
    const handler = `const timer = ${later(3600, THROW)} try { ${CORRECT} } finally { clearTimeout(timer); }`;
    expect(await checked({ handler })).toMatchObject(PASSED);
  });

  it('a daily job, and one that polls without end', async () => {
    const start = `setInterval(() => {}, 86_400_000);
      const poll = () => setTimeout(() => query('select 1').then(poll, poll), 1000); poll();`;
    expect(await checked({ start })).toMatchObject(PASSED);
  });
});
