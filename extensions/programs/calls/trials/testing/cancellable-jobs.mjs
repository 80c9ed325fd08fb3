/* A service whose timer fires jobs, which requests can cancel. STORE names its database, and BUG drops the timer's second check. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const TABLE = 'create table if not exists jobs (id varchar(40) primary key, status varchar(10))';

function sqlStore(run) {
  return {
    add: (id) => run(`insert into jobs values ('${id}', 'due')`),
    due: async () => (await run("select id from jobs where status = 'due'")).rows.map(({ id }) => id),
    take: async (id, status) =>
      (await run(`update jobs set status = '${status}' where id = '${id}' and status = 'due'`)).changed > 0,
  };
}

const STORES = {
  async sqlite() {
    const db = new (await import('node:sqlite')).DatabaseSync('jobs.db');
    db.exec(TABLE);
    return sqlStore((sql) =>
      sql.startsWith('select') ? { rows: db.prepare(sql).all() } : { changed: db.prepare(sql).run().changes },
    );
  },
  async mariadb() {
    const pool = (await import('mysql2/promise')).createPool('mysql://app@db/app');
    await pool.query(TABLE);
    return sqlStore(async (sql) => {
      const [result] = await pool.query(sql);
      return { rows: result, changed: result.affectedRows };
    });
  },
  async redis() {
    const redis = new (await import('ioredis')).Redis('redis://db').on('error', () => {});
    return {
      add: (id) => redis.sadd('due', id),
      due: () => redis.smembers('due'),
      take: async (id) => (await redis.srem('due', id)) > 0,
    };
  },
  async mongodb() {
    const jobs = new (await import('mongodb')).MongoClient('mongodb://db/app').db().collection('jobs');
    return {
      add: (_id) => jobs.insertOne({ _id, status: 'due' }),
      due: async () => (await jobs.find({ status: 'due' }).toArray()).map(({ _id }) => _id),
      take: async (_id, status) =>
        (await jobs.updateOne({ _id, status: 'due' }, { $set: { status } })).modifiedCount > 0,
    };
  },
};

const store = await STORES[process.env.STORE]();
export const outcomes = { fired: [], cancelled: [] };

createServer(async ({ method, url }, response) => {
  const id = url.split('/')[2];
  try {
    if (method === 'PUT') await store.add(id);
    else if (await store.take(id, 'cancelled')) outcomes.cancelled.push(id);
    response.end();
  } catch {
    response.writeHead(503).end();
  }
}).listen(80);

async function fireDueJobs() {
  for (const id of await store.due()) {
    // Nothing can come between two statements of SQLite unless the program waits.
    if (process.env.STORE === 'sqlite') await sleep(10);
    if ((await store.take(id, 'fired')) || process.env.BUG) outcomes.fired.push(id);
  }
}

void (async () => {
  for (; ; await sleep(1000)) await fireDueJobs().catch(() => {});
})();
