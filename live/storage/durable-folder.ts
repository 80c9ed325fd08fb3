import { mkdir, open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';

/** A long file is synced after this many bytes: the sync of the log would have to wait for one large sync at its end. */
export const SYNC_BYTES = 4 * 1024 * 1024;

/** Makes a folder with all that lead to it, so that it is still there after a loss of power. `path` is absolute. */
export async function makeDurableFolder(path: string): Promise<void> {
  const first = await mkdir(path, { recursive: true });
  if (first === undefined) return;
  const above = dirname(first);
  for (let folder = dirname(path); folder.length >= above.length; folder = dirname(folder)) {
    await syncFolder(folder);
    if (folder === above) return;
  }
}

/** Makes the names in a folder durable. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r');
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

/** Writes a durable file that only its owner can read. It replaces none: if the name is taken, it rejects with `EEXIST`. */
export async function writeNewFile(path: string, content: Buffer | AsyncIterable<Buffer>): Promise<void> {
  const file = await open(path, 'wx', 0o600);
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

/** Some bytes of a file; fewer at its end. */
export async function readRange(path: string, offset: number, length: number): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, offset);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

/** The name under which a file or folder is kept as it was before a time, in milliseconds since 1970. */
export function keptName(path: string, at: number): string {
  return `${path}.before-${new Date(at).toISOString().replace(/[-:]/g, '')}`;
}
