import { describe, expect, it } from 'vitest';
import { CORRECT, PASSED, REQUESTS, SQL_INVARIANT, STATE, checked } from './testing/stock-service.ts';

const ASSERTS = `always('it is an order', true); ${CORRECT}`;
const REFUNDS = "invariants: { 'no refund is negative': 'select id from refunds where id < 0' }";
const incomplete = (text: string) => ({ verdict: 'incomplete', omissions: [expect.stringContaining(text)] });

describe('a check is incomplete', { timeout: 120_000 }, () => {
  it('if the table of an invariant is missing', async () => {
    expect(await checked({ db: REFUNDS })).toMatchObject(incomplete('relation "refunds" does not exist'));
  });

  it('if the table of an invariant never has a row', async () => {
    const start = "await query('create table if not exists refunds (id int)');";
    expect(await checked({ start, db: REFUNDS })).toMatchObject(incomplete('refunds never had a row'));
  });

  it('if the precondition of an invariant never holds', async () => {
    expect(await checked({ options: "properties: [always('refunds are paid', () => null)]" })).toMatchObject(
      incomplete('refunds-are-paid: no experiment has checked it'),
    );
  });

  it('if the condition of an assertion is never evaluated', async () => {
    const handler = `always('it is paid', Promise.resolve(false)); ${ASSERTS}`;
    expect(await checked({ handler })).toMatchObject(incomplete('it is paid'));
  });
});

describe('a check passes', { timeout: 120_000 }, () => {
  it('and names nothing if it has checked all declared properties', async () => {
    const options = `${REQUESTS} properties: [always('in stock', ({ state }) => (state('db')?.[0]?.stock ?? 0) >= 0)]`;
    const report = await checked({ handler: ASSERTS, db: `${SQL_INVARIANT}, ${STATE}`, options });
    expect(report).toMatchObject({ ...PASSED, notes: [] });
  });

  it('an invariant whose table the service creates and fills', async () => {
    const start = "await query('create table if not exists refunds (id int)');";
    const handler = `always('it is an order', true);
      await query('with sold as (update items set stock = stock - 1 returning id) insert into refunds table sold');
      return 201;`;
    expect(await checked({ start, handler, db: REFUNDS })).toMatchObject({ ...PASSED, notes: [] });
  });

  it('and names the properties that need runs with seeds', async () => {
    const options = `${REQUESTS} properties: [
      lockstep.doneAtLeastOnce({ submit: { method: 'POST', url: 'http://app:8080/jobs/{job}' } }),
      lockstep.sometimes('a lamp is returned'),
    ]`;
    expect(await checked({ handler: ASSERTS, options })).toMatchObject({
      ...PASSED,
      notes: ['properties that need runs with seeds: a-lamp-is-returned, done-at-least-once'],
    });
  });

  it("and names an invariant over responses if it sends none of the system's requests", async () => {
    const options = `requests: { ann: [{ url: 'http://app:8080/health' }] },
      properties: [always('healthy', ({ responses }) => responses.every(({ response }) => response.status === 200))]`;
    expect(await checked({ handler: ASSERTS, options })).toMatchObject({
      ...PASSED,
      notes: ['properties that need runs with seeds: healthy'],
    });
  });

  it('and says so if it has reached no assertion', async () => {
    expect(await checked({})).toMatchObject({
      ...PASSED,
      notes: ['assertions-hold: no experiment has reached an assertion'],
    });
  });

  it('an unchecked invariant that the accept file allows', async () => {
    const files = { 'lockstep/check.yaml': 'accept:\n  - unchecked refunds-are-paid\n' };
    const options = "properties: [always('refunds are paid', () => null)]";
    expect(await checked({ handler: ASSERTS, options, files })).toMatchObject({
      ...PASSED,
      notes: ['refunds-are-paid: no experiment has checked it'],
    });
  });
});
