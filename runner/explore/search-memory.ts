import { totalmem } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { wordsWithin } from '../../sim/index.ts';
import type { SearchSetup } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';

const MB = 2 ** 20;
const GB = 2 ** 30;

/** What the process takes before it searches, and each further thread. */
const PROCESS_BYTES = 180 * MB;
const THREAD_BYTES = 90 * MB;

const MIN_BYTES = 256 * MB;
const MAX_BYTES = 16 * GB;

/** What the estimates leave out, and the garbage that {@link withTightHeaps} allows. */
const HEAP_PER_VALUE = 3;

/** The heap of a thread has a limit of its own. */
const MAX_CACHE_BYTES = 512 * MB;

/** By itself, V8 lets a heap grow to four times what lives in it before it collects. This holds for all threads. */
export async function withTightHeaps<R>(work: () => Promise<R>): Promise<R> {
  setFlagsFromString('--heap-growing-percent=30');
  try {
    return await work();
  } finally {
    setFlagsFromString('--heap-growing-percent=0');
  }
}

/** 4 GB, or half of what the machine or its container has. */
export function defaultMemory(): number {
  return Math.max(MIN_BYTES, Math.min(4 * GB, totalmem() / 2, (process.constrainedMemory() || Infinity) / 2));
}

/**
 * An amount of memory such as `500MB`, in bytes.
 *
 * @throws {CommandError} of kind `usage`
 */
export function memoryValue(option: string, text: string): number {
  const [, amount, unit] = /^\s*(\d+(?:\.\d+)?) ?([MG])(?:i?B)?\s*$/i.exec(text) ?? [];
  const bytes = Number(amount) * (unit?.toUpperCase() === 'G' ? GB : MB);
  if (bytes >= MIN_BYTES && bytes <= MAX_BYTES) return Math.floor(bytes);
  throw new CommandError('usage', `${option} takes an amount of memory from 256MB to 16GB, not '${text}'`);
}

/**
 * Shares memory out: half of it for the states, and the rest for as many threads as it can hold, each with what it keeps of
 * steps. The number of states does not depend on that of the threads.
 */
export function sharedOut(
  bytes: number,
  jobs: number,
): Pick<SearchSetup, 'memory' | 'cacheBytes'> & { readonly threads: number } {
  const half = (bytes - PROCESS_BYTES) / 2;
  const fitting = Math.min(jobs, Math.floor(half / (2 * THREAD_BYTES)));
  const threads = fitting < 2 ? 0 : fitting;
  const words = wordsWithin(half);
  const shared = (length: number): Int32Array =>
    new Int32Array(new SharedArrayBuffer(length * Int32Array.BYTES_PER_ELEMENT));
  return {
    threads,
    memory: { log: shared(words.log), table: shared(words.table) },
    cacheBytes: Math.min(
      MAX_CACHE_BYTES,
      (half - threads * THREAD_BYTES) / Math.max(1, threads) / HEAP_PER_VALUE,
    ),
  };
}
