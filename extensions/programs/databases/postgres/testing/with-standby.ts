import { program } from '../../../runtime/program.ts';
import type { ScriptWorld } from '../../../script/script-world.ts';
import { simulate } from '../../../script/simulate.ts';
import { postgres } from '../postgres.ts';
import type { PostgresReplicaOptions } from '../replication/options.ts';

const client = program('./client.mjs');
const db = postgres({
  replicas: true,
  invariants: { 'no order is negative': 'select * from orders where id < 0' },
});

/** Runs statements in the session `user@host`, and returns the last rows or the SQLSTATE of the error. */
export type Query = (session: string, sql: string) => Promise<unknown>;

/** Runs a script with the primary `db` and the standby `replica`, whose table `orders` has one row. */
export function withStandby(
  options: PostgresReplicaOptions,
  script: (query: Query, world: ScriptWorld) => Promise<void>,
): Promise<unknown> {
  return simulate(1, async (world) => {
    await world.start('db', db);
    await world.start('replica', postgres({ replicaOf: 'db', ...options }));
    await world.start('client', client);
    const query: Query = (session, sql) =>
      world.call('client', 'inSession', `postgres://${session}/shop`, sql);
    await query('ann@db', 'create table orders (id int); insert into orders values (1)');
    await world.sleep('6s');
    await script(query, world);
  });
}

export function orders(...ids: readonly number[]): readonly { id: number }[] {
  return ids.map((id) => ({ id }));
}
