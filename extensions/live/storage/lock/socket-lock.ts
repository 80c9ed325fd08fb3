import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmod, readdir, unlink } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { StartError } from '../../start-error.ts';
import type { LockAttempt } from './kernel-lock.ts';
import { shortPathOf } from './short-path.ts';

const SOCKET_NAME = /^lock-[0-9a-f]{16}$/;

/** The longest path of a socket on macOS, in bytes. Linux allows 107. */
const MAX_PATH_BYTES = 103;

/** Whoever can enter the folder may connect. Otherwise, a socket that root has left would keep the owner out. */
const SOCKET_MODE = 0o666;

/**
 * Locks a folder by listening on a Unix domain socket in it. Every process that sees the folder can connect to that
 * socket, even from another container, and the kernel refuses the connection once the listener has ended.
 *
 * Each contender first listens under a name of its own, and then tries all other sockets. Of two contenders, at least
 * one therefore finds the other, and both may. No name is used twice, so a dead socket can be removed without a race.
 *
 * @throws {StartError} if it cannot be determined whether another socket is alive
 */
export async function lockBySocket(folder: string): Promise<LockAttempt> {
  const name = `lock-${randomBytes(8).toString('hex')}`;
  const short = await shortPathOf(folder, MAX_PATH_BYTES - `/${name}`.length);
  const server = createServer((socket) => socket.destroy()).unref();
  // A connection that cannot be accepted, as without free descriptors, has still shown its peer that the lock is held.
  server.on('error', () => undefined);
  const release = async (): Promise<void> => {
    await new Promise((closed) => server.close(closed));
    await unlink(join(folder, name)).catch(() => undefined);
  };
  try {
    // Without `exclusive`, the primary process of `node:cluster` would hold the socket of a worker.
    server.listen({ path: join(short.path, name), exclusive: true });
    const failure = await once(server, 'listening').then(
      () => null,
      (error: NodeJS.ErrnoException) => error.code ?? error.message,
    );
    if (failure === null) await chmod(join(folder, name), SOCKET_MODE).catch(() => undefined);
    const isAlone = await removeOtherSockets(folder, short.path, name);
    // A contender that has tried this socket just before it listened has removed it.
    if (isAlone && failure === null && (await readdir(folder)).includes(name))
      return { kind: 'locked', lock: { name, release } };
    await release();
    return isAlone && failure !== null ? { kind: 'unsupported', reason: failure } : { kind: 'in-use' };
  } catch (error) {
    await release();
    throw error;
  } finally {
    await short.close();
  }
}

/** Removes the sockets of processes that have ended. Returns false as soon as it finds one that is alive. */
async function removeOtherSockets(folder: string, shortPath: string, own: string): Promise<boolean> {
  for (const name of await readdir(folder)) {
    if (name === own || !SOCKET_NAME.test(name)) continue;
    if (await isListening(join(shortPath, name), join(folder, name))) return false;
    await unlink(join(folder, name)).catch(() => undefined);
  }
  return true;
}

async function isListening(path: string, fullPath: string): Promise<boolean> {
  const socket = connect(path);
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (['ECONNREFUSED', 'ENOENT', 'ENOTSOCK'].includes(code)) return false;
    // The listener is frozen and its backlog is full, or it is just closing.
    if (['EAGAIN', 'ECONNRESET'].includes(code)) return true;
    throw new StartError(
      `cannot tell whether the lock ${fullPath} is held (${code}): if no process uses its folder, delete that file`,
    );
  } finally {
    socket.destroy();
  }
}
