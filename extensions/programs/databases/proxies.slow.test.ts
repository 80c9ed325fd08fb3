import { expect, it } from 'vitest';
import { defineSystem } from '../../../sim/index.ts';
import { ConfigurationError } from '../../../platform/programs/program-error.ts';
import { program } from '../runtime/program.ts';
import { runSystem } from '../runtime/run-system.ts';
import { simulate } from '../script/simulate.ts';
import { haproxy } from './haproxy/haproxy.ts';
import { pgbouncer } from './pgbouncer/pgbouncer.ts';
import { postgres } from './postgres/postgres.ts';

it('shares a server session between the clients of PgBouncer, and reconnects after crashes', () =>
  simulate(1, async (world) => {
    await world.start('db', postgres());
    await world.start(
      'pool',
      pgbouncer({ to: 'db', mode: 'transaction', settings: { server_login_retry: 1 } }),
    );
    await world.start('client', program('./postgres/testing/client.mjs'));
    const [one, other] = ['pool', 'pool:6432'].map(
      (host) => (sql: string) => world.call('client', 'inSession', `postgres://ann:any@${host}/shop`, sql),
    );
    await one("set app.tenant = 'red'");
    const tenant = "select current_user, current_setting('app.tenant', true) as tenant";
    expect(await other(tenant)).toEqual([{ current_user: 'ann', tenant: 'red' }]);
    await world.crash('db');
    await world.restart('db');
    await world.crash('pool');
    await world.restart('pool');
    await world.sleep('2s');
    await other('select');
    expect(await other(tenant)).toEqual([{ current_user: 'ann', tenant: null }]);
  }));

it('lets every client log in to PgBouncer, which rejects a startup message in two parts', () =>
  simulate(1, async (world) => {
    await world.start('db', postgres());
    await world.start('pool', pgbouncer({ to: 'db' }));
    await world.start('client', program('./postgres/testing/client.mjs'));
    const results = [];
    for (let count = 0; count < 100; count += 1)
      results.push(await world.call('client', 'query', 'postgres://ann@pool/shop', 'select 1 as one'));
    expect(results).toEqual(Array(100).fill([{ one: 1 }]));
  }));

it('lets HAProxy balance requests, and remove a server while its health checks fail', () =>
  simulate(1, async (world) => {
    const web = program('./testing/web.mjs');
    for (const name of ['a', 'b', 'client']) await world.start(name, web);
    await world.start('balancer', haproxy({ config: './testing/haproxy.cfg' }));
    const get = (length = 0) => world.call('client', 'get', 'http://balancer', length);
    expect({ first: await get(), second: await get(), large: await get(1_000_000) }).toEqual({
      first: 'a',
      second: 'b',
      large: 1_000_000,
    });
    await world.crash('a');
    await world.sleep('4s');
    expect({ first: await get(), second: await get() }).toEqual({ first: 'b', second: 'b' });
    await world.crash('b');
    await world.sleep('4s');
    expect(await get()).toBe(504);
  }));

it.each([
  [pgbouncer({ to: 'bd' }), "to is 'bd', which is not another node"],
  [pgbouncer({ to: 'db', settings: { no_such: 1 } }), /does not start: .*no_such/],
  [postgres({ replicaOf: 'bd' }), "replicaOf is 'bd'"],
])(
  "reports a mistake in a server's options, such as an unknown node name, as an error in the system definition and not as a crash (case %#)",
  async (server, message) => {
    const system = defineSystem({ nodes: { db: program('./testing/web.mjs'), server }, faults: [] });
    const run = runSystem(system, 1);
    await expect(run).rejects.toThrow(message);
    await expect(run).rejects.toHaveProperty('cause', expect.any(ConfigurationError));
  },
);

it('loads proxies without properties of their own, and reports a missing configuration', async () => {
  const [balancer, pool] = [haproxy({ config: './testing/haproxy.cfg' }), pgbouncer({ to: 'db' })];
  expect(await balancer.load()).toMatch(/^[\da-f]{16}$/);
  expect(await pool.load()).toBe('');
  expect(balancer.properties?.()).toEqual([]);
  expect(pool.properties?.()).toEqual([]);
  await expect(haproxy({ config: './none.cfg' }).load()).rejects.toThrow('there is no such file');
});
