import type { Micros, MicrosRange, Stream } from '../../../sim/index.ts';

/** What a call of the system needs the disk for: nothing, to look something up or read it, or to change it. */
export type DiskUse = 'none' | 'look' | 'change';

/** How long a call of the system takes without the disk. */
export const CALL_MICROS = [20, 200] as const;

/** The share of a sync's time that a call takes: the system's cache does most of the work. */
const SHARES: Readonly<Record<DiskUse, number>> = { none: 0, look: 1 / 64, change: 1 / 8 };

/** Data is counted in whole blocks. Each takes a time to be copied, and 512 of them take as long as a sync. */
const BLOCK = { bytes: 16_384, micros: 16, share: 1 / 512 };

/** How long a call takes until it has its effect. `latency`: that of a sync. */
export function callMicros(use: DiskUse, latency: MicrosRange, random: Stream): Micros {
  const own = random.int(...CALL_MICROS);
  return use === 'none' ? own : own + Math.round(random.int(...latency) * SHARES[use]);
}

/** How much longer it takes if it has read or written so many bytes. */
export function transferMicros(bytes: number, latency: MicrosRange, random: Stream): Micros {
  const blocks = Math.floor(bytes / BLOCK.bytes);
  return blocks === 0 ? 0 : Math.round(blocks * (BLOCK.micros + random.int(...latency) * BLOCK.share));
}
