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

  it('if a safety property needs a whole run', async () => {
    const options = `properties: [{
      name: 'few-messages',
      properties: [{ id: 'few-messages', sentence: 'Few messages are sent.', requirements: [], kind: 'always' }],
      monitor: () => ({ onSend() {} }),
    }]`;
    expect(await checked({ options })).toMatchObject(incomplete("'unchecked few-messages'"));
  });

  it('if a monitor judges only at the end of a run', async () => {
    const options = `properties: [{
      name: 'few-notes',
      properties: [{ id: 'few-notes', sentence: 'There are few notes.', requirements: [], kind: 'always' }],
      monitor: (_view, report) => ({ onNote: () => report.exercise('few-notes'), onEnd() {} }),
    }]`;
    expect(await checked({ handler: ASSERTS, options })).toMatchObject(incomplete("'unchecked few-notes'"));
  });

  it("if an invariant is about the system's requests, of which it sends none", async () => {
    const options = `requests: { ann: [{ url: 'http://app:8080/health' }] },
      properties: [always('healthy', ({ responses }) => responses.every(({ response }) => response.status === 200))]`;
    expect(await checked({ options })).toMatchObject(incomplete("'unchecked healthy'"));
  });

  it('if it reaches one assertion, but not another', async () => {
    const handler = `if (request.url === '/refunds') always('it is paid', request.paid); ${ASSERTS}`;
    expect(await checked({ handler })).toMatchObject(incomplete("'unchecked it-is-paid'"));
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

  it('a system with headlines, and names none of the properties that it has not declared', async () => {
    const options = `${REQUESTS} properties: [always('fine', () => true)],
      headlines: [{ title: 'all is fine', property: 'fine' }]`;
    expect(await checked({ options })).toMatchObject({ ...PASSED, notes: [] });
  });

  it('a service that imports lockstep/assert, and has no assertion', async () => {
    const start = "// always('it is paid', paid);";
    expect(await checked({ start })).toMatchObject({ ...PASSED, notes: [] });
  });

  it('an unchecked invariant that the accept file allows', async () => {
    const files = { 'lockstep/check.yaml': 'accept:\n  - unchecked refunds-are-paid\n' };
    const options = "properties: [always('refunds are paid', () => null)]";
    expect(await checked({ handler: ASSERTS, options, files })).toMatchObject({
      ...PASSED,
      unusedEntries: [],
    });
  });
});
