import { setTimeout as sleep } from 'node:timers/promises';
import { MongoClient } from 'mongodb';

const client = new MongoClient(process.env.MONGODB_URL, { serverSelectionTimeoutMS: 30_000 });
const database = client.db('shop');
const [users, items] = [database.collection('users'), database.collection('items')];

/** Checks, then inserts: two concurrent calls both insert, unless there is a unique index. */
export async function signUp(isUnique) {
  if (isUnique) await users.createIndex({ email: 1 }, { unique: true });
  const email = `user${Math.floor(Date.now() / 100)}@example.com`;
  if ((await users.findOne({ email })) !== null) return 'taken';
  return users.insertOne({ email }).then(
    () => 'created',
    (error) => (error.code === 11_000 ? 'taken' : Promise.reject(error)),
  );
}

export async function insert(name) {
  await items.insertOne({ _id: name, stock: 1 });
}

export function names() {
  return items.distinct('_id');
}

export function hostInfo() {
  return client.db('admin').command({ hostInfo: 1 });
}

export async function isPrimary() {
  return (await client.db('admin').command({ hello: 1 })).isWritablePrimary;
}

let acknowledged = 0;

/** Inserts a document, and checks that the primary has all previously acknowledged documents. */
export async function append() {
  await items.insertOne({});
  const expected = (acknowledged += 1);
  const isKept = (await items.countDocuments()) >= expected;
  return { isKept, primary: (await database.command({ hello: 1 })).me };
}

/** Exercises transactions, change streams, the server's clock and its random numbers. */
export async function features() {
  await insert('lamp');
  const stream = items.watch();
  await stream.tryNext();
  const [one, other] = [client.startSession(), client.startSession()];
  const take = (session) => items.updateOne({ _id: 'lamp' }, { $inc: { stock: -1 } }, { session });
  for (const session of [one, other]) session.startTransaction();
  await take(one);
  const conflict = await take(other).catch(({ codeName }) => codeName);
  const blocked = items.updateOne({ _id: 'lamp' }, { $mul: { stock: 5 }, $currentDate: { at: true } });
  await sleep(2000);
  await one.commitTransaction();
  await blocked;
  const change = (await stream.next()).updateDescription.updatedFields;
  const [{ stock, at, luck }] = await items.aggregate([{ $set: { luck: { $rand: {} } } }]).toArray();
  return { conflict, change, stock, lag: Date.now() - at, luck };
}
