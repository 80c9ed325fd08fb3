import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';

/** Returns the wanted loopback ports, with each port that is in use replaced by a free one. */
export async function availablePorts(wanted: readonly number[]): Promise<readonly number[]> {
  const servers = await Promise.all(wanted.map((port) => listenOn(port).catch(() => listenOn(0))));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

async function listenOn(port: number): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}
