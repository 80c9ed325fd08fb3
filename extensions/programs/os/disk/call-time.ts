import type { Micros, MicrosRange, Stream } from '../../../../sim/index.ts';

/** A system call's disk access: none, read-only, or modifying. */
export type DiskUse = 'none' | 'read' | 'change';

/** The range of latencies, in microseconds, of a system call without disk access. */
export const CALL_MICROS = [20, 200] as const;

/**
 * The latency of each kind of call as a fraction of a sync's latency. The page cache absorbs most of the
 * work.
 */
const SHARES: Readonly<Record<DiskUse, number>> = { none: 0, read: 1 / 64, change: 1 / 8 };

/**
 * The cost model for data transfers, which are counted in whole blocks. Each block takes a fixed copy time,
 * and 512 blocks add the latency of one sync.
 */
const BLOCK = { bytes: 16_384, micros: 16, share: 1 / 512 };

/**
 * Draws the delay until a system call takes effect. `latency` is the latency range of a sync on this disk.
 */
export function callMicros(use: DiskUse, latency: MicrosRange, random: Stream): Micros {
  const own = random.int(...CALL_MICROS);
  return use === 'none' ? own : own + Math.round(random.int(...latency) * SHARES[use]);
}

/** The additional latency for reading or writing `bytes`. */
export function transferMicros(bytes: number, latency: MicrosRange, random: Stream): Micros {
  const blocks = Math.floor(bytes / BLOCK.bytes);
  return blocks === 0 ? 0 : Math.round(blocks * (BLOCK.micros + random.int(...latency) * BLOCK.share));
}
