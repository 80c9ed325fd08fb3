import { log } from '../../runtime/log.ts';

/** Whether a descriptor is stdout or stderr. Fast loggers write to these with `node:fs`. */
export const isStdoutOrStderr = (descriptor: number): boolean => descriptor === 1 || descriptor === 2;

/** Logs a write to stdout or stderr. Returns the number of bytes. */
export function writeToLog(descriptor: number, data: Uint8Array): number {
  log(descriptor === 1 ? 'info' : 'error', Buffer.from(data).toString().replace(/\n$/, ''));
  return data.length;
}

/**
 * Returns the system call for a write. A write to stdout or stderr is performed immediately, so that it is
 * logged in the current event even though its callback comes later.
 */
export function writeEagerlyIfLogged(descriptor: number, write: () => number): () => number {
  if (!isStdoutOrStderr(descriptor)) return write;
  const count = write();
  return () => count;
}
