import * as fs from 'node:fs';
import { open, readFile, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';

/** Writes a file of the given size, and returns how many milliseconds that took. */
export async function timeOfWrite(path: string, bytes: number, how: 'sync' | 'async'): Promise<number> {
  const from = performance.now();
  if (how === 'sync') fs.writeFileSync(path, Buffer.alloc(bytes));
  else await writeFile(path, Buffer.alloc(bytes));
  return performance.now() - from;
}

/** Writes a file while holding a lock, which is released in a `finally` block. */
export function writeLocked(path: string, bytes: number): void {
  fs.mkdirSync(`${path}.lock`);
  try {
    fs.writeFileSync(path, 'x'.repeat(bytes), { flush: true });
  } finally {
    fs.rmdirSync(`${path}.lock`);
  }
}

/** Returns the size of a file that `writeLocked` wrote, and whether its lock is still held. */
export function inspectFile(path: string): { size: number; isLocked: boolean } {
  return { size: fs.statSync(path).size, isLocked: fs.existsSync(`${path}.lock`) };
}

/** Calls a synchronous `fs` function by name. Returns its result, or its error code if it fails. */
export function call(name: string, ...given: unknown[]): unknown {
  try {
    return (Reflect.get(fs, `${name}Sync`) as (...values: unknown[]) => unknown)(...given) ?? null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

/** Syncs the data of a file asynchronously. */
export async function syncData(path: string): Promise<void> {
  const file = await open(path);
  await file.datasync().finally(() => file.close());
}

/** Starts to sync a file in the background, without waiting for the result. */
export function startSync(descriptor: number): void {
  fs.fsync(descriptor, () => {});
}

/** The content of a file. */
export function read(path: string): Promise<string> {
  return readFile(path, 'utf8');
}

/** Returns this program's host name, process id and current time. */
export function identity(): { host: string; pid: number; now: number } {
  return { host: hostname(), pid: process.pid, now: Date.now() };
}
