/** What a client writes through. It does no more than it must, for it shares the processors with the service. */
export interface Writer {
  /** Resolves with whether the write was acknowledged, and rejects if the connection is lost. Both texts are ASCII. */
  write(key: string, value: string): Promise<boolean>;
  close(): void;
}

/** What clients have seen of a service. */
export interface Served {
  readonly seconds: number;
  /** How long each write took, in milliseconds. */
  readonly waits: readonly number[];
  /** How many of them were not acknowledged. */
  readonly refused: number;
}

/** The value of a small write. */
export const SMALL_VALUE = 'a value of thirty-two characters';

/** Clients write to so many keys where they need no more. */
export const FEW_KEYS = 128;

/** Keys have one length, so that a write has the same size in every store. */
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
 * Has each writer write small values to random keys among `keys`, one after the other, and closes the writers. What ends
 * within `warmUpMs` does not count. The load ends with `isOver`, which is given the seconds that have counted so far.
 */
export async function servedBy(
  writers: readonly Writer[],
  keys: { readonly first: number; readonly count: number },
  warmUpMs: number,
  isOver: (seconds: number) => boolean,
): Promise<Served> {
  const started = performance.now() + warmUpMs;
  const waits: number[] = [];
  let refused = 0;
  await withAll(writers, async (writer) => {
    for (let asked = performance.now(); !isOver((asked - started) / 1000);) {
      const key = keyOf(keys.first + Math.floor(Math.random() * keys.count));
      const isAcknowledged = await writer.write(key, SMALL_VALUE);
      const now = performance.now();
      if (now >= started) {
        waits.push(now - asked);
        if (!isAcknowledged) refused += 1;
      }
      asked = now;
    }
  });
  return { seconds: (performance.now() - started) / 1000, waits, refused };
}

/** Acknowledged writes a second, and how long writes take. */
export interface WriteFigures {
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly longestMs: number;
  readonly refused: number;
}

/** The figures of several loads taken as one. A median of loads would hide what happens rarely, such as a snapshot. */
export function figuresOf(loads: readonly Served[]): WriteFigures {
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
