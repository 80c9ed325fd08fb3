import { createServer } from 'node:http';
import { Long, MongoClient } from 'mongodb';

const isFixed = process.env.FIXED !== 'no';
const client = await MongoClient.connect('mongodb://localhost/shop');
const [users, accounts] = ['users', 'accounts'].map((name) => client.db().collection(name));
if (isFixed) await users.createIndex({ email: 1 }, { unique: true });

async function move(session) {
  await accounts.updateOne({ _id: 1 }, { $inc: { balance: -10 } }, { session });
  await accounts.updateOne({ _id: 2 }, { $inc: { balance: 10 } }, { session });
}

async function moveInTransaction() {
  if (process.env.FIXED === 'yes') return client.withSession((session) => session.withTransaction(move));
  // An error leaves this transaction open.
  const session = client.startSession();
  session.startTransaction();
  await move(session);
  await session.commitTransaction();
  return session.endSession();
}

const routes = {
  async '/accounts'() {
    const balance = Long.fromNumber(100);
    const open = (_id) => ({
      updateOne: { filter: { _id }, update: { $setOnInsert: { balance } }, upsert: true },
    });
    await accounts.bulkWrite([open(1), open(2)]);
    return 200;
  },
  async '/users'() {
    if (await users.findOne({ email: 'ann@shop.example' })) return 409;
    await users.insertOne({ email: 'ann@shop.example', joined: new Date() });
    return 201;
  },
  async '/transfers'() {
    // Restored documents must keep their types.
    if ((await accounts.countDocuments({ balance: { $type: 'long' } })) !== 2) return 400;
    await (isFixed ? moveInTransaction() : move());
    return 200;
  },
};

createServer(async (request, response) => {
  response.statusCode = await (routes[request.url]?.() ?? Promise.resolve(404)).catch(({ code }) =>
    code === 11_000 ? 409 : 500,
  );
  response.end();
}).listen(3000);
