import { readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { StartError } from '../start-error.ts';
import { PRIVATE_FILE, makeDurableFolder } from './durable-folder.ts';

/** The name of the lock file, which identifies the process that uses a folder. */
const FILE = 'process';

/**
 * The folders that this process has locked. Finding its own pid in a lock file proves nothing, because in a
 * container every start may get the same pid.
 */
const held = new Set<string>();

/**
 * Locks a folder against other processes on this machine, and against other members in this process. The lock
 * expires when its process ends, for whatever reason. `folder` must be an absolute path. Returns a function
 * that releases the lock.
 *
 * @throws {StartError} if the folder is in use
 */
export async function lockFolder(folder: string): Promise<() => Promise<void>> {
  await makeDurableFolder(folder);
  const real = await realpath(folder);
  if (held.has(real)) throw inUse(folder, process.pid);
  held.add(real);
  const path = join(folder, FILE);
  try {
    await claim(folder, path);
  } catch (error) {
    held.delete(real);
    throw error;
  }
  return () => rm(path, { force: true }).finally(() => held.delete(real));
}

async function claim(folder: string, path: string): Promise<void> {
  const own = `${process.pid} ${await startTimeOf(process.pid)}`;
  for (;;) {
    try {
      await writeFile(path, own, { flag: 'wx', mode: PRIVATE_FILE });
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const other = await readFile(path, 'utf8').catch(() => '');
    if (other !== own && (await isAlive(other))) throw inUse(folder, Number.parseInt(other));
    await rm(path, { force: true });
  }
}

function inUse(folder: string, pid: number): StartError {
  return new StartError(`${folder} is in use by process ${pid}: stop that first, or use another folder`);
}

async function isAlive(named: string): Promise<boolean> {
  const [pid = '', beginning] = named.split(' ');
  if (!/^[1-9]\d*$/.test(pid)) return false;
  try {
    process.kill(Number(pid), 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false;
  }
  return beginning === (await startTimeOf(Number(pid)));
}

/**
 * Returns a process's start time as Linux reports it, which distinguishes it from a later process with the
 * same pid. Returns an empty string on other systems.
 */
async function startTimeOf(pid: number): Promise<string> {
  const text = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  return text.slice(text.lastIndexOf(')') + 2).split(' ')[19] ?? '';
}
