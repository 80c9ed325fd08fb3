import { expect, it } from 'vitest';
import { listCollections, readCollections } from './collections.ts';
import { dataAccess } from './data-access.ts';
import { bson } from './protocol.ts';
import { MockServer } from './testing/mock-server.ts';

const { Long, Double, BSONRegExp } = bson();

function adminOf(respond: MockServer['respond']) {
  return dataAccess(Object.assign(new MockServer(), { respond }), (work) => void work());
}

it("lists the collections of all databases apart from the server's own", async () => {
  const admin = adminOf((command) =>
    'listDatabases' in command
      ? { databases: ['admin', 'shop', 'local'].map((name) => ({ name })) }
      : { cursor: { id: Long.ZERO, firstBatch: [{ name: 'a', type: 'view', options: {} }] } },
  );
  expect(await listCollections(admin)).toEqual([{ namespace: 'shop.a', type: 'view', options: {} }]);
  expect(await listCollections(admin, 'other')).toMatchObject([{ namespace: 'other.a' }]);
});

it('reads all batches of each collection, and keeps the types of values', async () => {
  const admin = adminOf(({ find, collection, $db }) => ({
    cursor:
      find === undefined
        ? { id: Long.ZERO, nextBatch: [{ from: [$db, collection] }] }
        : {
            id: Long.ONE,
            ns: [$db, find].join('.'),
            firstBatch: [{ n: new Double(1), r: new BSONRegExp('a', 'x') }],
          },
  }));
  const texts = await readCollections(admin, ['shop.z', 'shop.fs.files']);
  expect(Object.keys(texts)).toEqual(['shop.fs.files', 'shop.z']);
  expect(JSON.parse(texts['shop.fs.files'])).toEqual([
    { n: { $numberDouble: '1.0' }, r: { $regularExpression: { pattern: 'a', options: 'x' } } },
    { from: ['shop', 'fs.files'] },
  ]);
});

it.each([
  [null, 'a collection is locked'],
  [{ errmsg: 'unknown' }, 'unknown'],
  [{ ok: 1, writeErrors: [{ errmsg: 'duplicate' }] }, 'duplicate'],
])('rejects the response %j', async (response, message) => {
  await expect(adminOf(() => response).run({ insert: 'a' })).rejects.toThrow(message);
});
