import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createServerFolder } from '../server-folder.ts';

/** Returns a path for a Unix socket, in a folder that is removed when the current test finishes. */
export function socketPath(): string {
  const folder = createServerFolder('lockstep-socket-');
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, 'socket');
}

/** Listens on a Unix socket until the current test finishes, and returns its path. */
export async function listenLocally(accept: (socket: Socket) => void): Promise<string> {
  const path = socketPath();
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined));
    accept(socket);
  });
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server.listen(path), 'listening');
  return path;
}

/** Returns a client's end of a new real connection, and passes the other end to `server`. */
export async function connectTo(server: { accept(socket: Socket): void }): Promise<Socket> {
  return connect(await listenLocally((socket) => server.accept(socket))).on('error', () => undefined);
}
