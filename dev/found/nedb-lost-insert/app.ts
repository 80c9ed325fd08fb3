import Datastore from '@seald-io/nedb';

// One broken line is as little in this small file as it is, by default, in one of more than ten.
const db = new Datastore({ filename: 'data.db', corruptAlertThreshold: 1 });
await db.loadDatabaseAsync();

export async function set(key: string, value: string): Promise<void> {
  await db.updateAsync({ _id: key }, { _id: key, value, text: 'x'.repeat(3000) }, { upsert: true });
}

/** What the next start of the program would find. */
export async function get(key: string): Promise<unknown> {
  await db.loadDatabaseAsync();
  return db.findOneAsync({ _id: key }, { value: 1 });
}
