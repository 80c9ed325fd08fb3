import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The fraction of the heap's capacity beyond which V8 would soon abort. */
const MAX_SHARE = 0.75;

/**
 * The fraction of its capacity by which the heap may grow between two forced collections. Without it, a heap
 * that stays just below the limit would be collected constantly.
 */
const SLACK = 1 / 32;

/**
 * Returns the number of bytes that long-lived objects can fill. V8's own limit includes the young generation,
 * which is a large part of a small heap.
 *
 * @param options Node's command-line options; the last `--max-old-space-size` applies
 */
export function heapCapacity(options: readonly string[], v8Limit: number): number {
  const configured = [...options.join(' ').matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1)?.[1];
  return configured === undefined ? v8Limit : Math.min(v8Limit, Number(configured) * 2 ** 20);
}

const capacity = heapCapacity(
  [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv],
  getHeapStatistics().heap_size_limit,
);

/** The size of live objects from which the heap counts as full. */
export const MAX_HEAP_BYTES = MAX_SHARE * capacity;
let collectAt = MAX_HEAP_BYTES;

/** Whether the heap is almost full of objects that are still in use. */
export function isHeapFull(): boolean {
  if (getHeapStatistics().used_heap_size <= collectAt) return false;
  collectGarbage();
  const used = getHeapStatistics().used_heap_size;
  const isFull = used > MAX_HEAP_BYTES;
  collectAt = Math.max(MAX_HEAP_BYTES, isFull ? 0 : used + SLACK * capacity);
  return isFull;
}

/** Runs a full garbage collection now. */
function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}
