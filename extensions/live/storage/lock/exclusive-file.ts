import { constants } from 'node:fs';
import { open, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { PRIVATE_FILE } from '../durable-folder.ts';
import type { LockAttempt } from './kernel-lock.ts';

const FILE = 'lock';

/** The flag with which libuv opens a file on Windows without sharing it. `fs.constants` lacks it. */
const UV_FS_O_EXLOCK = 0x1000_0000;

/** Locks a folder on Windows, by opening a file in it that nobody else can open or delete meanwhile. */
export async function lockByExclusiveFile(folder: string): Promise<LockAttempt> {
  const path = join(folder, FILE);
  try {
    const file = await open(path, constants.O_RDWR | constants.O_CREAT | UV_FS_O_EXLOCK, PRIVATE_FILE);
    const release = async (): Promise<void> => {
      await file.close();
      // This fails if the next process has already opened the file.
      await unlink(path).catch(() => undefined);
    };
    return { kind: 'locked', lock: { name: FILE, release } };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EBUSY') return { kind: 'in-use' };
    throw error;
  }
}
