import { readFileSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PRIVATE_FILE } from '../durable-folder.ts';

/** The process that a {@link ProcessFile} names. */
export interface Holder {
  readonly pid: number;
  /** Whether that process is visible from here, and still runs. */
  readonly isAlive: boolean;
  /** Whether it has also taken the kernel's lock. */
  readonly hasKernelLock: boolean;
}

/**
 * The file that names the process which uses a folder: its id, its start time, and its kernel lock if it has one. It is
 * the only lock on a file system without sockets. A process id means nothing in another PID namespace.
 */
export class ProcessFile {
  private readonly path: string;
  /** What this process has written, or null before `claim`. */
  private text: string | null = null;

  constructor(folder: string) {
    this.path = join(folder, 'process');
  }

  /** Returns the process that the file names, or null if it names none. */
  async holder(): Promise<Holder | null> {
    const text = await readFile(this.path, 'utf8').catch(() => '');
    const [id = '', startTime, kernelLock] = text.split(' ');
    if (!/^[1-9]\d*$/.test(id)) return null;
    const pid = Number(id);
    const isAlive = exists(pid) && startTime === (await startTimeOf(pid));
    return { pid, isAlive, hasKernelLock: kernelLock !== undefined };
  }

  /**
   * Writes the file, unless another process holds it, and returns whether it has. `kernelLock` is the name of the
   * kernel lock that this process holds, or null.
   */
  async claim(kernelLock: string | null): Promise<boolean> {
    const fields = [
      process.pid,
      await startTimeOf(process.pid),
      ...(kernelLock === null ? [] : [kernelLock]),
    ];
    const text = fields.join(' ');
    for (;;) {
      try {
        await writeFile(this.path, text, { flag: 'wx', mode: PRIVATE_FILE });
        this.text = text;
        return true;
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      }
      const other = await this.holder();
      // The kernel knows better, because a process id can belong to a zombie, or to a new process.
      const hasEnded = kernelLock !== null && other?.hasKernelLock === true;
      // In a container, every start may get the same process id.
      if (other?.isAlive === true && !hasEnded && other.pid !== process.pid) return false;
      await rm(this.path, { force: true });
    }
  }

  /** Returns whether the file is still the one that `claim` has written. */
  isOwn(): boolean {
    try {
      return readFileSync(this.path, 'utf8') === this.text;
    } catch (error) {
      // Other errors, such as a lack of file descriptors, say nothing about the file.
      return (error as NodeJS.ErrnoException).code !== 'ENOENT' && this.text !== null;
    }
  }

  /** Removes the file if it is this process's. One that cannot be removed is stale once the process has ended. */
  async release(): Promise<void> {
    if (this.isOwn()) await rm(this.path).catch(() => undefined);
  }
}

function exists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/**
 * Returns a process's start time as Linux reports it, which distinguishes it from a later process with the
 * same pid. Returns an empty string on other systems.
 */
async function startTimeOf(pid: number): Promise<string> {
  const text = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  return text.slice(text.lastIndexOf(')') + 2).split(' ')[19] ?? '';
}
