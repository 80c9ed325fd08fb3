import { existsSync } from 'node:fs';
import { mkdtemp, open, rmdir, symlink, unlink } from 'node:fs/promises';
import { join } from 'node:path';

/** Another path of a folder, which is valid until `close`. */
export interface ShortPath {
  readonly path: string;
  close(): Promise<void>;
}

/**
 * Returns a path of at most `maxBytes` that leads to a folder. `maxBytes` must be at least 32. A folder with a longer
 * path is reached through a file descriptor on Linux, which needs no writable `/tmp`, and through a link elsewhere.
 */
export async function shortPathOf(folder: string, maxBytes: number): Promise<ShortPath> {
  if (Buffer.byteLength(folder) <= maxBytes) return { path: folder, close: () => Promise.resolve() };
  return process.platform === 'linux' && existsSync('/proc/self/fd') ? byDescriptor(folder) : byLink(folder);
}

async function byDescriptor(folder: string): Promise<ShortPath> {
  const handle = await open(folder, 'r');
  return { path: `/proc/self/fd/${handle.fd}`, close: () => handle.close() };
}

/** Creates a symbolic link to a folder. It is not in `os.tmpdir()`, whose path can be long too. */
export async function byLink(folder: string): Promise<ShortPath> {
  const parent = await mkdtemp('/tmp/lockstep-');
  const path = join(parent, 'folder');
  const close = async (): Promise<void> => {
    await unlink(path).catch(() => undefined);
    await rmdir(parent);
  };
  await symlink(folder, path).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return { path, close };
}
