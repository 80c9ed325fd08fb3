import { log } from '../process/console.ts';

/** Whether a descriptor is that of the output or of the errors. Fast loggers write there with `node:fs`. */
export const isStandard = (descriptor: number): boolean => descriptor === 1 || descriptor === 2;

/** Logs what is written to one of them. Returns the number of bytes. */
export function logged(descriptor: number, data: Uint8Array): number {
  log(descriptor === 1 ? 'info' : 'error', Buffer.from(data).toString().replace(/\n$/, ''));
  return data.length;
}

/** A line is logged in the event that it tells of, also if the program hears later that it is written. */
export function atOnceIfLogged(descriptor: number, write: () => number): () => number {
  if (!isStandard(descriptor)) return write;
  const count = write();
  return () => count;
}
