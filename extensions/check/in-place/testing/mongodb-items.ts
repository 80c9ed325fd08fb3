import { documentsOf } from '../../../programs/api/mongodb.ts';
import { MongodbSession } from '../databases/mongodb/mongodb-session.ts';
import { Peer } from '../databases/peer.ts';
import type { ConformingServer } from './adapter-conformance.ts';

/** The conformance test's view of a MongoDB without users. `start` returns the port of a new, empty server. */
export function mongodbItems(start: () => Promise<number>): ConformingServer {
  const open = async (port: number) => new MongodbSession(await Peer.connect({ host: '127.0.0.1', port }));
  let [port, lastId] = [0, 0];
  return {
    kind: 'mongodb',
    async reset() {
      port = await start();
      const session = await open(port);
      await session.run({ create: 'items', $db: 'stock' }).finally(() => session.close());
      return port;
    },
    async connect(to) {
      const session = await open(to);
      return {
        add: () => session.run({ insert: 'items', documents: [{ _id: (lastId += 1) }], $db: 'stock' }),
        count: async () => (await documentsOf(session, { find: 'items', $db: 'stock' })).length,
        close: () => session.close(),
      };
    },
    async inventory() {
      const session = await open(port);
      // The server creates its database `config` some time after its start.
      return (await session.databases().finally(() => session.close())).filter((name) => name !== 'config');
    },
  };
}
