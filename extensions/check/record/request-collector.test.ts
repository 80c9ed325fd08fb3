import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RequestCollector } from './request-collector.ts';

function collecting(servers: object = {}) {
  const collector = new RequestCollector(new Map(Object.entries(servers)));
  const begun = new Map<string, { id: number; request: object }>();
  const report = async (
    kind: 'begin' | 'end',
    name: string,
    { env = {}, headers = {} } = {},
  ): Promise<void> => {
    const request = { method: 'GET', path: `/${name}`, headers, body: '' };
    if (kind === 'begin')
      begun.set(name, { request, ...(await collector.begin({ ...request, variables: env })) });
    else {
      const { id = -1, request: sent } = begun.get(name) ?? {};
      await collector.end({ id, exchange: { request: sent, status: 200, responseHeaders: {}, body: '' } });
    }
  };
  return { collector, report };
}

it('lists requests in the order of their arrival, and marks those that were ever open together', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray([...'aabbcc'], { minLength: 6 }), async (ids) => {
      const { collector, report } = collecting();
      const [open, overlapping] = [new Set<string>(), new Set<string>()];
      for (const id of ids) {
        if (!open.delete(id)) open.add(id);
        await report(open.has(id) ? 'begin' : 'end', id);
        if (open.size > 1) for (const each of open) overlapping.add(each);
      }
      expect(await collector.requests()).toMatchObject(
        [...new Set(ids)].map((id) => ({ path: `/${id}`, overlaps: overlapping.has(id) })),
      );
    }),
    { seed: 1, numRuns: 12, examples: [[[...'aabbcc']], [[...'abbcca']]] },
  );
});

it('reads the databases at both ends of a request, and shares unchanged states', async () => {
  let contents = 'old';
  const db = {
    isInTransaction: true,
    snapshot() {
      const now = contents;
      if (now === 'locked') return Promise.reject(new Error('a table is locked'));
      return Promise.resolve(Object.assign(() => now, { others: new Map([['audit', 'log']]) }));
    },
  };
  const { collector, report } = collecting({
    db,
    cache: { isInTransaction: false, snapshot: () => Promise.resolve(() => 'keys') },
  });
  await report('end', 'unknown');
  await report('begin', 'a', { env: { KEY: 'first' }, headers: { Host: 'app', 'X-Count': 1, Via: [1, 2] } });
  expect(collector.hasRequests).toBe(false);
  [contents, db.isInTransaction] = ['new', false];
  await report('end', 'a');
  await report('begin', 'b', { env: { KEY: 'second' } });
  contents = 'locked';
  await report('end', 'b');
  const [a, b] = await collector.requests();
  expect(a).toMatchObject({
    before: { db: 'old', 'db audit': 'log', cache: 'keys' },
    after: { db: 'new' },
    inTransaction: true,
  });
  expect(b).toMatchObject({ after: null, inTransaction: false });
  expect(b?.before).toBe(a?.after);
  expect(a?.headers).toEqual({ 'x-count': '1', via: ['1', '2'] });
  expect(collector.hasRequests).toBe(true);
  expect(collector.variables).toEqual({ KEY: 'first' });
});
