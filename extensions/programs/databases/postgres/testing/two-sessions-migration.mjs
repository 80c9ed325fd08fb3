import pg from 'pg';

const [one, other] = [new pg.Client(), new pg.Client()];
await Promise.all([one.connect(), other.connect()]);
await one.query('create table items (n int); select pg_advisory_lock(1)');

// With the argument `concurrent`, the other session's statement waits for the lock. Otherwise the sessions take turns.
const concurrent = process.argv[2] === 'concurrent';
const statement = other.query(`select pg_advisory_lock(${concurrent ? 1 : 2})`);
if (concurrent) while ((await one.query('select 1 from pg_locks where not granted')).rowCount === 0);
else await statement;
await one.query('select pg_advisory_unlock(1)');
await statement;
await Promise.all([one.end(), other.end()]);
