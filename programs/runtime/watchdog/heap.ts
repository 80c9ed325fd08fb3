import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The share of the heap beyond which V8 would soon abort. */
const MAX_SHARE = 0.75;

/** After a collection, the heap may grow by this share before the next: one that stays just below the limit is not collected all the time. */
const SLACK = 1 / 32;

/**
 * The bytes that long-lived objects can fill. V8's own limit includes the young generation, which is a large part of a small heap.
 *
 * @param options Node's options, of which the last one counts
 */
export function heapCapacity(options: readonly string[], v8Limit: number): number {
  const configured = [...options.join(' ').matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1)?.[1];
  return configured === undefined ? v8Limit : Math.min(v8Limit, Number(configured) * 2 ** 20);
}

const capacity = heapCapacity(
  [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv],
  getHeapStatistics().heap_size_limit,
);
let collectAt = MAX_SHARE * capacity;

/** Whether the heap is almost full of objects that are still in use. */
export function isHeapFull(): boolean {
  if (getHeapStatistics().used_heap_size <= collectAt) return false;
  collectGarbage();
  const used = getHeapStatistics().used_heap_size;
  const isFull = used > MAX_SHARE * capacity;
  collectAt = Math.max(MAX_SHARE * capacity, isFull ? 0 : used + SLACK * capacity);
  return isFull;
}

/** With buffers, which are outside the heap. */
export function usedBytes(): number {
  const { used_heap_size: used, external_memory: external } = getHeapStatistics();
  return used + external;
}

/** Makes a full collection now. */
export function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}
