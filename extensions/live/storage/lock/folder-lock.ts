import { realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { StartError } from '../../start-error.ts';
import { makeDurableFolder } from '../durable-folder.ts';
import { isInPlace } from '../file-in-place.ts';
import { lockByExclusiveFile } from './exclusive-file.ts';
import type { KernelLock, LockAttempt } from './kernel-lock.ts';
import { ProcessFile } from './process-file.ts';
import { lockBySocket } from './socket-lock.ts';

/** Processes that start together can keep each other out, so each tries again after a random pause. */
const ATTEMPTS = 5;
const MAX_PAUSE_MS = 50;

/** The codes with which a folder refuses new files. */
const NOT_WRITABLE = new Set(['EACCES', 'EPERM', 'EROFS']);

/** The folders that this process has locked. Without a kernel lock, nothing else would keep its own members apart. */
const held = new Set<string>();

/** The lock of a data directory. */
export interface FolderLock {
  /** The folder's path without symbolic links. */
  readonly path: string;
  /** Why the kernel does not hold this lock, so that it does not work between containers, or null if it does. */
  readonly weakness: string | null;
  /** Returns whether the lock's files are still in place. If not, another process can get the folder. */
  isHeld(): boolean;
  /**
   * Takes the lock again after its files have been deleted. It never creates the folder.
   *
   * @throws {StartError} if another process has the lock now
   */
  retake(): Promise<void>;
  /** Releases the lock, even if its files cannot be removed. */
  release(): Promise<void>;
}

/**
 * Locks a folder against other processes on this machine, and against other members in this process. The lock
 * expires when its process ends, for whatever reason. `folder` must be an absolute path.
 *
 * @throws {StartError} if the folder is in use, or not writable
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  try {
    await makeDurableFolder(folder);
    const real = await realpath(folder);
    if (held.has(real)) throw inUse(folder, `process ${process.pid}`);
    held.add(real);
    let claim = await acquire(real).catch((error: unknown) => {
      held.delete(real);
      throw error;
    });
    return {
      path: real,
      weakness: claim.weakness,
      isHeld: () => claim.isHeld(),
      async retake() {
        await claim.release();
        claim = await acquire(real);
      },
      async release() {
        await claim.release();
        held.delete(real);
      },
    };
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!NOT_WRITABLE.has(code)) throw error;
    throw new StartError(
      `${folder} is not writable (${code}): check its owner and mode, and whether its disk is mounted read-only`,
      { cause: error },
    );
  }
}

async function acquire(folder: string): Promise<Omit<FolderLock, 'path' | 'retake'>> {
  const file = new ProcessFile(folder);
  let kernel: KernelLock | null = null;
  const release = async (): Promise<void> => {
    await file.release();
    await kernel?.release();
    kernel = null;
  };
  try {
    const attempt = await lockInKernel(folder);
    if (attempt.kind === 'locked') kernel = attempt.lock;
    const name = kernel?.name ?? null;
    if (attempt.kind === 'in-use' || !(await file.claim(name))) throw inUse(folder, await holderText(file));
    return {
      weakness:
        attempt.kind === 'unsupported'
          ? `${folder} cannot hold a socket (${attempt.reason}), so its lock does not keep out processes in other containers`
          : null,
      isHeld: () => file.isOwn() && (name === null || isPresent(join(folder, name))),
      release,
    };
  } catch (error) {
    await release();
    throw error;
  }
}

async function lockInKernel(folder: string): Promise<LockAttempt> {
  for (let left = ATTEMPTS - 1; ; left -= 1) {
    const attempt = await (process.platform === 'win32' ? lockByExclusiveFile(folder) : lockBySocket(folder));
    if (attempt.kind !== 'in-use' || left === 0) return attempt;
    await pause(Math.random() * MAX_PAUSE_MS);
  }
}

/** Windows lets nobody delete the file of a lock, and may refuse to describe it. */
function isPresent(path: string): boolean {
  return process.platform === 'win32' || isInPlace(path, (found) => found !== undefined);
}

async function holderText(file: ProcessFile): Promise<string> {
  const holder = await file.holder();
  if (holder === null) return 'another process';
  return holder.isAlive ? `process ${holder.pid}` : `process ${holder.pid}, probably in another container`;
}

function inUse(folder: string, holder: string): StartError {
  return new StartError(`${folder} is in use by ${holder}: stop that first, or use another folder`);
}
