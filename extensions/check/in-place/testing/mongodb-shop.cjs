const assert = require('node:assert');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { MongoClient } = require('mongodb');

const [url, step] = process.argv.slice(2);
const client = new MongoClient(url);
const shop = client.db('shop');
const [items, orders] = [shop.collection('items'), shop.collection('orders')];

async function createUser() {
  await client.db('admin').command({ createUser: 'app', pwd: 'secret', roles: ['root'] });
}

async function create() {
  await client
    .db('admin')
    .command({ createUser: 'clerk', pwd: 'secret', roles: [{ role: 'readWrite', db: 'shop' }] });
  await items.createIndex({ name: 1 }, { unique: true });
  await items.insertMany([
    { name: 'lamp', stock: 1 },
    ...Array.from({ length: 150 }, (_, at) => ({ name: `item ${at}` })),
  ]);
}

async function requireStock() {
  await shop.command({
    collMod: 'items',
    validator: { $or: [{ stock: { $exists: true } }, { name: 'lamp' }] },
  });
}

async function dump() {
  const { databases } = await client.db('admin').command({ listDatabases: 1, nameOnly: true });
  process.stdout.write(
    JSON.stringify([databases, await items.find().toArray(), await orders.find().toArray()]),
  );
}

async function order() {
  if ((await items.findOne({ name: 'lamp' })).stock === 0) return 409;
  await items.updateOne({ name: 'lamp' }, { $inc: { stock: -1 } });
  await orders.insertOne({ item: 'lamp' });
  return 201;
}

async function sell() {
  const server = createServer(async (_request, response) =>
    response.writeHead(await order().catch(() => 500)).end(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const post = async () =>
    (await fetch(`http://127.0.0.1:${server.address().port}/orders`, { method: 'POST' })).status;
  assert.equal((await items.find().toArray()).length, 151);
  await assert.rejects(items.insertOne({ name: 'lamp' }), /duplicate key error collection: shop\.items/);
  assert.deepEqual([await post(), await post()], [201, 409]);
}

async function test() {
  // A restore leaves this order alone, so a change stream would get no event for it.
  await orders.insertOne({ item: 'desk' });
  const oldest = () => orders.findOne({}, { showRecordId: true });
  const before = await oldest();
  await sell();
  assert.deepEqual(await oldest(), before);
  await orders.rename('archive');
  assert.equal(await shop.collection('archive').countDocuments(), 2);
  await shop.dropDatabase();
}

void { createUser, create, requireStock, dump, sell, test }[step]().then(() => process.exit());
