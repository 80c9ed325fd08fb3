import { expect, it } from 'vitest';
import { AdminClient } from './admin-client.ts';
import { MockServer } from './testing/mock-server.ts';

it('keeps its connection until a command has waited for its whole timeout', async () => {
  const server = new MockServer();
  const [admin, start] = [new AdminClient(server), server.now];
  server.respond = ({ find, $db }) => (find === undefined ? { ok: 1, $db } : null);

  expect(await admin.runCommand({ ping: 1 })).toEqual({ ok: 1, $db: 'admin' });
  expect(await admin.request({ find: 'a' }, 30_000)).toBeNull();
  expect(admin.leadOver(start)).toBe(30_000);
  expect(server.connections).toBe(1);
  expect(await admin.request({ ping: 1, $db: 'shop' })).toEqual({ ok: 1, $db: 'shop' });
  expect(server.connections).toBe(2);
});

it('reports a rejected command, and a server that does not listen within a minute', async () => {
  const server = new MockServer();
  const [admin, start] = [new AdminClient(server), server.now];
  server.respond = () => ({ ok: 0, errmsg: 'no' });
  await expect(admin.runCommand({ fsync: 1 })).rejects.toThrow('MongoDB rejects fsync: "no"');
  server.rounds.ports.clear();
  await expect(admin.waitUntil(() => true)).rejects.toThrow('does not become ready: two\nthree\nfour');
  expect(admin.leadOver(start)).toBe(60_000_000);
});
