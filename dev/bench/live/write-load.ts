/**
 * A client's connection for writes. Implementations are minimal, because they share the CPUs with the
 * service.
 */
export interface Writer {
  /**
   * Resolves with whether the write was acknowledged, and rejects if the connection is lost. The key and
   * value must be ASCII.
   */
  write(key: string, value: string): Promise<boolean>;
  close(): void;
}

/** The results that clients observed during one period of load. */
export interface LoadResult {
  readonly seconds: number;
  /** How long each write took, in milliseconds. */
  readonly waits: readonly number[];
  /** The number of writes that were not acknowledged. */
  readonly refused: number;
}

/** The value of a small write. */
export const SMALL_VALUE = 'a value of thirty-two characters';

/** The number of keys that clients write when the store's size does not matter. */
export const FEW_KEYS = 128;

/**
 * Returns the key with the given number. All keys have the same length, so a write has the same size in every
 * store.
 */
export function keyOf(number: number): string {
  return `/key${String(number).padStart(7, '0')}`;
}

/** Writes the keys from 0 to `keys` - 1, and closes the writers. */
export async function fill(writers: readonly Writer[], keys: number, value: () => string): Promise<void> {
  let next = 0;
  await withAll(writers, async (writer) => {
    while (next < keys) {
      if (!(await writer.write(keyOf(next++), value())))
        throw new Error('a write was refused during the fill');
    }
  });
}

/**
 * Makes each writer write small values to random keys in the given range, one at a time, and then closes the
 * writers. Writes that finish within `warmUpMs` are not counted. The load ends when `isOver` returns true for
 * the seconds measured so far.
 */
export async function runWriteLoad(
  writers: readonly Writer[],
  keys: { readonly first: number; readonly count: number },
  warmUpMs: number,
  isOver: (seconds: number) => boolean,
): Promise<LoadResult> {
  const started = performance.now() + warmUpMs;
  const waits: number[] = [];
  let refused = 0;
  await withAll(writers, async (writer) => {
    for (let sentAt = performance.now(); !isOver((sentAt - started) / 1000);) {
      const key = keyOf(keys.first + Math.floor(Math.random() * keys.count));
      const isAcknowledged = await writer.write(key, SMALL_VALUE);
      const now = performance.now();
      if (now >= started) {
        waits.push(now - sentAt);
        if (!isAcknowledged) refused += 1;
      }
      sentAt = now;
    }
  });
  return { seconds: (performance.now() - started) / 1000, waits, refused };
}

/** The throughput and latency of writes. */
export interface WriteFigures {
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly longestMs: number;
  readonly refused: number;
}

/**
 * Returns the statistics of several loads combined. A median over loads would hide rare events, such as a
 * snapshot.
 */
export function figuresOf(loads: readonly LoadResult[]): WriteFigures {
  const waits = Float64Array.from(loads.flatMap((load) => load.waits)).sort();
  const sum = (field: 'seconds' | 'refused'): number => loads.reduce((all, load) => all + load[field], 0);
  const at = (part: number): number => waits[Math.floor(part * waits.length)] ?? NaN;
  return {
    perSecond: (waits.length - sum('refused')) / sum('seconds'),
    medianMs: at(0.5),
    p99Ms: at(0.99),
    longestMs: waits.at(-1) ?? NaN,
    refused: sum('refused'),
  };
}

async function withAll(writers: readonly Writer[], work: (writer: Writer) => Promise<void>): Promise<void> {
  try {
    await Promise.all(writers.map(work));
  } finally {
    for (const writer of writers) writer.close();
  }
}
