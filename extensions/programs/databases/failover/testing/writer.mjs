/*
 * Tries to write to the members that survive a failover, ten times a second, and prints `written` at the first success. It
 * runs unchanged on a real network and in the simulation. Its arguments are the kind of cluster, and the survivors' hosts.
 * It prints `chained` if one survivor replicates from another.
 */
import { setTimeout as sleep } from 'node:timers/promises';

const [kind, ...hosts] = process.argv.slice(2);

/** For each kind of cluster, a function that connects to a member and returns the function that writes to it. */
const CLIENTS = {
  async mongodb(host) {
    const { MongoClient } = await import('mongodb');
    const client = await MongoClient.connect(
      `mongodb://${host}/notes?directConnection=true&w=majority&retryWrites=false`,
    );
    if (hosts.includes(await syncSourceOf(client))) console.log('chained');
    return () => client.db().collection('notes').insertOne({});
  },
  async postgres(host) {
    const { default: pg } = await import('pg');
    const pool = new pg.Pool({ host, user: 'postgres', database: 'postgres', max: 1 }).on('error', () => {});
    return () => pool.query('create table if not exists notes (text text)');
  },
  async sentinel(host) {
    const { default: Redis } = await import('ioredis');
    const client = new Redis(6379, host, { retryStrategy: () => 100 }).on('error', () => {});
    return () => client.incr('notes');
  },
};

/** Waits until a MongoDB secondary replicates, and returns the host of its source. */
async function syncSourceOf(client) {
  for (;;) {
    const { syncSourceHost } = await client.db('admin').command({ replSetGetStatus: 1 });
    if (syncSourceHost) return syncSourceHost.split(':')[0];
    await sleep(200);
  }
}

async function writeOnce(write) {
  for (;;) {
    try {
      return await write();
    } catch {
      await sleep(100);
    }
  }
}

const writers = await Promise.all(hosts.map(CLIENTS[kind]));
console.log('connected');
await Promise.any(writers.map(writeOnce));
console.log('written');
process.exit(0);
