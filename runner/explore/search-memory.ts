import { totalmem } from 'node:os';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { wordsWithin } from '../../sim/index.ts';
import type { SearchSetup } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';

const MB = 2 ** 20;
const GB = 2 ** 30;

/**
 * The memory that the process uses before the search begins. `THREAD_BYTES` is that of each further thread.
 */
const PROCESS_BYTES = 180 * MB;
const THREAD_BYTES = 90 * MB;

const MIN_BYTES = 256 * MB;
const MAX_BYTES = 16 * GB;

/**
 * The ratio of heap size to estimated cache size. It covers what the estimates omit, and the garbage that
 * {@link withTightHeaps} allows.
 */
const HEAP_PER_VALUE = 3;

/** The maximum cache size of one thread, whose heap has its own limit. */
const MAX_CACHE_BYTES = 512 * MB;

/** The size at which the young generation stops growing. {@link PROCESS_BYTES} allows for one more doubling. */
const YOUNG_BYTES = 32 * MB;
const YOUNG_CHECK_MS = 100;

/**
 * Runs `work` with V8's heap growth limited to 30 % in all threads. By default, a heap grows to four times
 * its live data before a collection, and Node lets the young generation grow to 128 MB.
 */
export async function withTightHeaps<R>(work: () => Promise<R>): Promise<R> {
  setFlagsFromString('--heap-growing-percent=30');
  // The maximum of a running thread's young generation cannot be changed, but its growth can be stopped.
  const youngCheck = setInterval(() => {
    const young = getHeapSpaceStatistics().find((space) => space.space_name === 'new_space');
    if ((young?.space_size ?? 0) >= YOUNG_BYTES) setFlagsFromString('--semi-space-growth-factor=1');
  }, YOUNG_CHECK_MS);
  try {
    return await work();
  } finally {
    clearInterval(youngCheck);
    setFlagsFromString('--heap-growing-percent=0');
    setFlagsFromString('--semi-space-growth-factor=2');
  }
}

/**
 * Returns the default memory limit of a search: 4 GB, or half of the machine's or container's memory if that
 * is less.
 */
export function defaultMemory(): number {
  return Math.max(MIN_BYTES, Math.min(4 * GB, totalmem() / 2, (process.constrainedMemory() || Infinity) / 2));
}

/**
 * Parses an amount of memory such as `500MB` into bytes.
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
 * Divides a memory limit: half for the visited states, and the rest for as many threads as fit, each with its
 * step cache. The number of states does not depend on the number of threads.
 */
export function divideMemory(
  bytes: number,
  jobs: number,
): Pick<SearchSetup, 'memory' | 'cacheBytes'> & { readonly threads: number } {
  const half = (bytes - PROCESS_BYTES) / 2;
  const fitting = Math.min(jobs, Math.floor(half / (2 * THREAD_BYTES)));
  const threads = fitting < 2 ? 0 : fitting;
  const sizes = wordsWithin(half);
  const shared = (length: number): Int32Array =>
    new Int32Array(new SharedArrayBuffer(length * Int32Array.BYTES_PER_ELEMENT));
  return {
    threads,
    memory: { log: shared(sizes.log), table: shared(sizes.table) },
    cacheBytes: Math.min(
      MAX_CACHE_BYTES,
      (half - threads * THREAD_BYTES) / Math.max(1, threads) / HEAP_PER_VALUE,
    ),
  };
}
