/*
 * A failover manager for a real PostgreSQL standby, with the policy that `postgres({ failover })` documents: it asks the
 * primary twice a second, and promotes the standby when it has had no response for the given time. PostgreSQL itself has no
 * such manager. Its arguments are the hosts of the primary and the standby, and that time in milliseconds.
 */
import pg from 'pg';

const [primary, standby, timeout] = process.argv.slice(2);
const poolFor = (host) => new pg.Pool({ host, user: 'postgres', max: 1 }).on('error', () => {});
const watched = poolFor(primary);

const promotion = setTimeout(async () => {
  clearInterval(heartbeat);
  await poolFor(standby).query('select pg_promote()');
  process.exit(0);
}, Number(timeout));

const heartbeat = setInterval(() => {
  watched.query('select 1').then(
    () => promotion.refresh(),
    () => {},
  );
}, 500);
