import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { join } from 'node:path';
import type { View } from '../../../view/view.ts';
import type { GatewayAddress } from './sandbox.ts';

/** The real sockets through which a migration reaches the temporary database. */
export interface Gateway extends GatewayAddress {
  /** Stops listening, and closes all connections. */
  close(): void;
}

/**
 * Listens on a loopback port in a view, and on a Unix socket in a private folder. The database checks no password, so
 * on the real machine, connections from other users are rejected.
 */
export async function openGateway(
  view: View,
  folder: string,
  accept: (client: Socket) => void,
): Promise<Gateway> {
  const clients = new Set<Socket>();
  const admit = (client: Socket): void => {
    clients.add(client.on('error', () => {}));
    accept(client);
  };
  const tcp = (await view.listen()).on('connection', (client) => {
    // Look up the owner twice, because a read of the kernel's table may skip a line while it changes.
    if (view.isThrowaway || (ownerOf(client) ?? ownerOf(client) ?? -1) === process.geteuid?.())
      admit(client.setNoDelay());
    else client.destroy();
  });
  const socket = join(folder, 'gateway');
  const local = createServer(admit).listen(socket);
  await once(local, 'listening');
  return {
    port: (tcp.address() as AddressInfo).port,
    socket,
    close() {
      tcp.close();
      local.close();
      for (const client of clients) client.destroy();
    },
  };
}

/** Returns the user id of the other end of a loopback connection. */
function ownerOf({ remotePort = 0, localPort = 0 }: Socket): number | undefined {
  const [from, to] = [remotePort, localPort].map(
    (port) => `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`,
  ) as [string, string];
  for (const table of ['/proc/net/tcp', '/proc/net/tcp6'].filter(existsSync)) {
    for (const line of readFileSync(table, 'latin1').split('\n')) {
      const [, local = '', remote = '', state, , , , uid] = line.trim().split(/\s+/);
      // Only established connections: one that is closing is listed as root's.
      if (local.endsWith(from) && remote.endsWith(to) && state === '01') return Number(uid);
    }
  }
  return undefined;
}
