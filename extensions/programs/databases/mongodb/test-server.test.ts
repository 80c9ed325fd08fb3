import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { readerOf } from '../../../check/experiments/state/stores.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { connectTo } from '../shared/testing/local-socket.ts';
import { MessageReader, bson, encodeCommand } from './protocol.ts';
import type { Document } from './protocol.ts';
import { MongodbTestServer } from './test-server.ts';
import { mockInstallation } from './testing/mock-installation.ts';

afterEach(() => void vi.restoreAllMocks());

/** Starts a test server whose `mongod` is a mock. `responses` has its next responses, after which it is a writable primary. */
async function started(settings: object, responses: Document[] = []) {
  mockInstallation();
  const commands: Document[] = [];
  const mongod = createServer((socket) => {
    const reader = new MessageReader();
    socket
      .on('error', () => undefined)
      .on('data', (data) => {
        for (const { body } of reader.take(data)) {
          commands.push(body);
          socket.write(encodeCommand(responses.shift() ?? { isWritablePrimary: true }));
        }
      });
  });
  let commandLine = '';
  vi.spyOn(ServerSupervisor.prototype, 'start').mockImplementation(function (this: ServerSupervisor) {
    commandLine = this.kind.command;
    mongod.listen(`${this.folder}/socket`);
  });
  const server = await MongodbTestServer.start({ replicaSet: null, users: {}, ...settings });
  onTestFinished(() => (mongod.close(), server.close()));
  return { server, commands, commandLine, responses };
}

it.runIf(ON_LINUX)('initiates its replica set, and creates users once it is the primary', async () => {
  const { server, commands, commandLine } = await started(
    { replicaSet: 'rs', database: 'shop', users: { ann: 'pw' } },
    [{}, {}],
  );
  expect(commandLine).toContain('--replSet rs');
  expect(commands).toMatchObject([
    {
      replSetInitiate: { _id: 'rs', members: [{ host: `127.0.0.1:${server.advertisedPort}` }] },
      $db: 'admin',
    },
    { hello: 1 },
    { hello: 1 },
    { createUser: 'ann', $db: 'admin' },
    { createUser: 'ann', $db: 'shop' },
  ]);
});

it.runIf(ON_LINUX)(
  'reads the collections again only after a response to a client, or after a failure',
  async () => {
    const { server, commands, commandLine, responses } = await started({});
    expect(commands).toHaveLength(1);
    expect(commandLine).not.toContain('--replSet');
    expect(server.isInTransaction).toBe(false);
    const { Long, BSONRegExp } = bson();
    const cursor = (...firstBatch: object[]) => ({ cursor: { id: Long.ZERO, firstBatch } });
    const tables = async () => (await server.snapshot(readerOf))().tables;
    responses.push(
      { databases: [{ name: 'shop' }] },
      cursor({ name: 'a', type: 'collection' }, { name: 'b', type: 'view' }),
      cursor({ r: new BSONRegExp('a', 'x') }),
    );
    const first = { 'shop.a': '[{"r":{"$regularExpression":{"pattern":"a","options":"x"}}}]' };
    expect({ read: await tables(), cached: await tables() }).toEqual({ read: first, cached: first });
    expect(commands[1]).toEqual({ listDatabases: 1, nameOnly: true, $db: 'admin' });
    const client = await connectTo(server);
    client.write(encodeCommand({ dropDatabase: 1 }));
    await once(client, 'data');
    responses.push({ errmsg: 'locked' }, { databases: [] });
    await expect(tables()).rejects.toThrow('locked');
    expect(await tables()).toEqual({});
  },
);
