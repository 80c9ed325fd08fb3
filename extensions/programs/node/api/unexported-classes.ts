import { open } from 'node:fs/promises';
import { createHistogram } from 'node:perf_hooks';
import { FileHandle } from '../fs/file-handle.ts';
import { Immediate, Timeout } from '../timers/timers.ts';

/** The classes whose instances Node returns although no module exports them, as programs get them. */
export function simulatedUnexported(): object {
  return { FileHandle, Histogram: createHistogram().constructor, Immediate, Timeout };
}

/** Finds Node's own classes for {@link simulatedUnexported}, by creating an instance of each. */
export async function realUnexported(): Promise<object> {
  const [timeout, immediate] = [setTimeout(() => undefined), setImmediate(() => undefined)];
  clearTimeout(timeout);
  clearImmediate(immediate);
  const file = await open(process.execPath);
  await file.close();
  return {
    FileHandle: file.constructor,
    Histogram: createHistogram().constructor,
    Immediate: immediate.constructor,
    Timeout: timeout.constructor,
  };
}
