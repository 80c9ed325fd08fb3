import { describe, expect, it } from 'vitest';
import { documentsOf } from '../../../../programs/api/mongodb.ts';
import { describeAdapter } from '../../testing/adapter-conformance.ts';
import { eventually } from '../../testing/eventually.ts';
import { leftOverName } from '../../testing/left-over.ts';
import { mongodbItems } from '../../testing/mongodb-items.ts';
import { MongodbMock, cursorOver, failure } from '../../testing/mongodb-mock.ts';
import { OpenHub } from '../../testing/open-hub.ts';
import { Peer } from '../peer.ts';
import { MongodbSession } from './mongodb-session.ts';

const $db = 'shop';
const EMPTY = { options: {}, indexes: [], documents: [] };
const validator = { invalid: { $exists: false } };
const SHOP = {
  'shop.items': {
    ...EMPTY,
    indexes: [{ name: 'by_name' }],
    documents: Array.from({ length: 200 }, (_, _id) => ({ _id })),
  },
  'shop.orders': { ...EMPTY, options: { validator }, documents: [{ _id: 1, invalid: true }] },
  'shop.recent': { ...EMPTY, options: { viewOn: 'orders' } },
};
const ORDER = { insert: 'orders', documents: [{ _id: 2 }], $db };
const CLEAR = { delete: 'items', deletes: [{ q: {} }], $db };

async function open({ collections = SHOP, ...options } = {}) {
  const server = new MongodbMock(collections);
  const hub = new OpenHub('mongodb', await server.listen(options), options);
  const connect = async (worker?: string) =>
    new MongodbSession(await Peer.connect({ host: '127.0.0.1', port: await hub.port(worker) }));
  return { server, hub, connect, client: await connect() };
}

describe('a copy', () => {
  it('equals its original, is passed on to a worker, and is removed with any leftovers', async () => {
    const { server, hub, client, connect } = await open({
      collections: { ...SHOP, [`${leftOverName()}.a`]: EMPTY },
    });
    await client.run({ find: 'orders', $db });
    const [copy] = hub.main.activeCopies;
    expect(Object.values(server.collections)).toEqual([...Object.values(SHOP), ...Object.values(SHOP)]);
    await client.run({ ...ORDER, $db: copy.name });
    expect(await copy.hasLockWait()).toBe(false);
    client.close();
    await eventually(() => hub.main.activeCopies.length === 0);
    expect(await documentsOf(await connect('worker'), { find: 'orders', $db })).toHaveLength(2);
    expect(await hub.finish()).toEqual([]);
    expect(server.collections).toEqual(SHOP);
  });

  it('has the name of its original in errors, and warns of changes to that', async () => {
    const { server, hub, client } = await open();
    await client.run({ aggregate: 'orders', pipeline: [{ $changeStream: {} }], $db });
    await client.run({ find: 'orders', $db: 'other' });
    server.override = (command) =>
      'insert' in command && { writeErrors: [{ errmsg: `duplicate in ${String(command.$db)}.orders` }] };
    await expect(client.run({ ...ORDER, $db: 'other' })).rejects.toThrow('duplicate in other.orders');
    server.collections['shop.items'] = EMPTY;
    expect(await hub.finish()).toEqual([
      expect.stringContaining('a change stream on shop'),
      expect.stringContaining('(items, its schema)'),
    ]);
  });

  it.each([
    [{ dataSize: 256 * 2 ** 20 }, /^$/],
    [{ dataSize: 300 * 2 ** 20 }, /^the database shop has 300 MB, and at most 256 MB/],
    [failure('not authorized'), /^the database shop cannot be copied: .*not authorized/],
  ])('depends on the statistics %j', async (response, refusal) => {
    const { server, hub, client } = await open();
    server.override = (command) => 'dbStats' in command && response;
    await client.run(ORDER).catch(() => undefined);
    expect((await hub.finish()).join()).toMatch(refusal);
  });

  it.each([true, false])(
    'aborts only the transactions of the tests (may list all users: %s)',
    async (mayListAll) => {
      const { server, hub, client } = await open();
      server.override = ({
        pipeline: [{ $currentOp }] = [{}],
      }: {
        pipeline?: [{ $currentOp?: Record<string, boolean> }];
      }) =>
        $currentOp?.idleSessions === true &&
        ($currentOp.allUsers && !mayListAll
          ? failure('not authorized')
          : cursorOver(['own', 'plain', 'foreign'].map((id) => ({ lsid: { id } }))));
      await client.run({ ...ORDER, lsid: { id: 'own' }, startTransaction: true });
      await client.run({ ...CLEAR, lsid: { id: 'plain' } });
      await hub.finish();
      expect(server.commands.filter((command) => Object.keys(command)[0].startsWith('kill'))).toEqual([
        { killSessions: [{ id: 'own' }], $db: 'admin' },
      ]);
    },
  );
});

describe('a disposable database', () => {
  it('gets its documents back, and loses new collections and indexes', async () => {
    const { server, hub, client } = await open({ isDisposable: true });
    for (const command of [
      ORDER,
      CLEAR,
      { ...CLEAR, delete: 'orders' },
      { create: 'carts', $db },
      { createIndexes: 'orders', indexes: [{ name: 'new' }], $db },
    ])
      await client.run(command);
    expect(server.collections['shop.items'].documents).toEqual([]);
    expect(await hub.finish()).toEqual([]);
    expect(server.collections).toEqual(SHOP);
  });

  it('is left alone if a part of its schema is gone', async () => {
    const { server, hub, client } = await open({ isDisposable: true });
    for (const command of [CLEAR, { drop: 'recent', $db }]) await client.run(command);
    expect(await hub.finish()).toEqual([expect.stringContaining('altered or dropped')]);
    expect(server.collections['shop.items'].documents).toEqual([]);
  });

  it.each([
    [{}, [expect.stringContaining('shop.orders has documents that violate')]],
    [{ documents: [] }, []],
    [{ options: {} }, []],
    [{ options: { validator, validationLevel: 'off' } }, []],
    [{ options: { validator, validationAction: 'warn' } }, []],
  ])('loses nothing if its user may not bypass validation: %j', async (orders, refusals) => {
    const collections = { ...SHOP, 'shop.orders': { ...SHOP['shop.orders'], ...orders } };
    const { server, hub, client } = await open({ isDisposable: true, collections });
    server.override = (command) => command.bypassDocumentValidation === true && failure('not authorized');
    await client.run(CLEAR).catch(() => undefined);
    expect(await hub.finish()).toEqual(refusals);
    expect(server.collections).toEqual(collections);
  });
});

describe('a login', () => {
  const hello = (name: string, version: string, field = 'saslSupportedMechs') => ({
    hello: 1,
    [field]: 'app',
    client: { driver: { name, version } },
  });

  it.each([
    hello('nodejs', '5.2.0'),
    hello('nodejs', '10.1.0', 'speculativeAuthenticate'),
    hello('rust', '2.0.0'),
  ])('is borrowed from the first client only: $client.driver', async (first) => {
    const { client, connect, hub } = await open({ needsLogin: true });
    const simultaneous = await connect();
    for (const each of [client, simultaneous]) await each.run(first);
    await client.run({ saslStart: 1 });
    await expect(client.run(ORDER)).rejects.toThrow('log in again');
    const later = await connect();
    await later.run(hello('nodejs', '4.0.0'));
    for (const each of [client, simultaneous, later])
      for (const command of [{ saslStart: 1 }, CLEAR]) await each.run(command);
    expect(await hub.finish()).toEqual([]);
  });

  it.each(['4.17.0', '5.1.0'])('is refused for version %s of the driver', async (version) => {
    const { client, hub } = await open({ needsLogin: true });
    await expect(client.run(hello('nodejs|Mongoose', version))).rejects.toThrow('closed');
    expect(await hub.finish()).toEqual([expect.stringContaining('too old')]);
  });
});

describeAdapter(mongodbItems(() => new MongodbMock({}).listen()));
