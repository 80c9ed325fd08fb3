import type { MongodbAdmin } from '../../runtime/admin.ts';
import type { ServerProcess } from '../shared/server/server-process.ts';
import { AdminClient } from './admin-client.ts';
import type { Document } from './protocol.ts';

/** How long a command may wait for a lock, in microseconds. */
const TIMEOUT_MICROS = 200_000;

/**
 * Returns direct access to a server's data, bypassing the simulated network. `enqueue` schedules work on the
 * server.
 */
export function dataAccess(
  server: ServerProcess,
  enqueue: (work: () => Promise<void>) => void,
): MongodbAdmin {
  const client = new AdminClient(server, { promoteValues: false, bsonRegExp: true });
  const run = async (command: Document): Promise<Document> => {
    const response = await client.request(command, TIMEOUT_MICROS);
    if (response === null) throw new Error('a collection is locked');
    const [error = response] = (response['writeErrors'] ?? []) as readonly Document[];
    if ('errmsg' in error) throw new Error(String(error['errmsg']));
    return response;
  };
  return {
    kind: 'mongodb',
    run: (command) => new Promise((resolve, reject) => enqueue(() => run(command).then(resolve, reject))),
  };
}
