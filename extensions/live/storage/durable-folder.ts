import { mkdir, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';

/**
 * The number of bytes after which a large file is synced while it is written. One large sync at its end would
 * delay the syncs of the Raft log.
 */
export const SYNC_BYTES = 4 * 1024 * 1024;

/** The modes of new files and folders, which only their owner can read, because they hold the cluster's data. */
export const PRIVATE_FILE = 0o600;
const PRIVATE_FOLDER = 0o700;

/**
 * Creates a private folder and its missing parents, and syncs them so that they survive a power loss. `path` must be
 * absolute. An existing folder keeps its mode.
 */
export async function makeDurableFolder(path: string): Promise<void> {
  // The parents get the usual mode, because they may also hold the folders of other users.
  const firstParent = await mkdir(dirname(path), { recursive: true });
  const own = await mkdir(path, { recursive: true, mode: PRIVATE_FOLDER });
  const first = firstParent ?? own;
  if (first === undefined) return;
  const above = dirname(first);
  for (let folder = dirname(path); folder.length >= above.length; folder = dirname(folder)) {
    await syncFolder(folder);
    if (folder === above) return;
  }
}

/** Syncs a folder, so that its directory entries are durable. Windows has no such call, and fails with EPERM. */
export async function syncFolder(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const folder = await open(path, 'r');
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

/**
 * Writes and syncs a new file that only its owner can read. It never overwrites a file, and rejects with
 * `EEXIST` if the name is taken.
 */
export async function writeNewFile(path: string, content: Buffer | AsyncIterable<Buffer>): Promise<void> {
  const file = await open(path, 'wx', PRIVATE_FILE);
  try {
    let unsynced = 0;
    for await (const piece of Buffer.isBuffer(content) ? [content] : content) {
      await file.appendFile(piece);
      unsynced += piece.length;
      if (unsynced < SYNC_BYTES) continue;
      await file.datasync();
      unsynced = 0;
    }
    await file.sync();
  } catch (error) {
    await rm(path, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  await syncFolder(dirname(path));
}

/** Writes a small private file, in place of any old one. A crash leaves either the old or the new content. */
export async function replaceFile(path: string, content: string | Buffer): Promise<void> {
  const file = await open(`${path}.new`, 'w', PRIVATE_FILE);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(`${path}.new`, path);
  await syncFolder(dirname(path));
}

/**
 * Returns the path under which the previous version of a file or folder is preserved. `at` is the time of its
 * replacement, in milliseconds since 1970.
 */
export function keptName(path: string, at: number): string {
  return `${path}.before-${new Date(at).toISOString().replace(/[-:]/g, '')}`;
}
