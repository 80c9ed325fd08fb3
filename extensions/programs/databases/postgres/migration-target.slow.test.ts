import { expect, it, vi } from 'vitest';
import { PostgresTarget } from './migration-target.ts';
import { emptyServer } from './testing/empty-template.ts';
import { logIn, logOut } from './testing/real-client.ts';

it('gives its database the name that a migration uses while no other session is open, and restores it afterwards', async () => {
  const server = await emptyServer();
  const target = new PostgresTarget(server, '');
  const open = (database: string) =>
    logIn((client) => target.accept(client, vi.fn()), { user: 'ann', database });
  for (const [names, expected] of [
    [['lockstep'], ['shop']],
    [['template1'], ['template1']],
    [
      ['dev', 'other'],
      ['dev', 'dev'],
    ],
  ]) {
    const clients = [];
    for (const name of names) clients.push(await open(name));
    for (const [at, client] of clients.entries()) {
      expect(await client.query('select current_database()')).toBe(expected[at]);
      await logOut(client);
    }
    expect(await target.finish()).toBe(false);
    expect(server.database).toBe('shop');
  }
  const client = await open('shop');
  expect(await client.query('select gen_random_uuid()')).not.toBe(
    await client.query('select gen_random_uuid()'),
  );
  await client.query('create schema made');
  await logOut(client);
  expect(await target.finish()).toBe(true);
});
