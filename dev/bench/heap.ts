import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The number of bytes in a megabyte. */
export const MEGABYTE = 1024 * 1024;

/** Runs a full garbage collection and returns the heap in use, in megabytes. */
export function heapInUse(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / MEGABYTE;
}

function collectGarbage(): void {
  // Node exposes `gc` only to contexts that are created after the flag is set.
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
}
