import type { Socket } from 'node:net';
import { listenLocally } from '../../shared/testing/local-socket.ts';
import { Backend } from '../backend.ts';

/** Logs in on a new real connection, whose other end is passed to `accept`. */
export async function logIn(
  accept: (client: Socket) => void,
  settings: Readonly<Record<string, string>>,
): Promise<Backend> {
  const client = await Backend.open(await listenLocally(accept), settings);
  await client.waitUntilReady();
  client.take();
  return client;
}

/** Ends a session, and waits until its server process has released everything. */
export function logOut(client: Backend): Promise<void> {
  client.send([{ kind: 'X', body: Buffer.alloc(0) }]);
  return client.waitUntilClosed();
}
