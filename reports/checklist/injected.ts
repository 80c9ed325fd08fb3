import { FAULTS, isFaultKey } from '../../sim/index.ts';
import type { MicrosRange } from '../../sim/index.ts';
import { formatCount, durationOfMicros } from '../../sim/format/text/number-format.ts';
import { formatFaultCounts } from '../text/fault-count.ts';
import { joinRange } from '../text/range.ts';

/**
 * The faults and network conditions that the simulator injected into a run, or into all runs of a campaign.
 */
export interface Injected {
  /** The minimum and maximum one-way network latency without faults, if known. */
  readonly latency?: MicrosRange;
  /**
   * The shortest and longest fault phase among the passing runs that had a recovery phase. Absent if there
   * were no such runs.
   */
  readonly duration?: MicrosRange;
  /**
   * The shortest and longest recovery phase, including any extra time that a property needed for its verdict.
   */
  readonly recovery?: MicrosRange;
  /** Number of faults by kind. */
  readonly faults: Readonly<Record<string, number>>;
}

/** If there are more fault kinds than this, only {@link MAIN_KINDS} are named. */
const MAX_KINDS = 4;
const MAIN_KINDS: readonly string[] = ['partition', 'isolate', 'crash'];

/** Merges the injected faults and conditions of two runs or campaigns. */
export function addInjected(a: Injected, b: Injected): Injected {
  const kinds = [...new Set([...Object.keys(a.faults), ...Object.keys(b.faults)])].sort();
  const faults = Object.fromEntries(
    kinds.map((kind) => [kind, (a.faults[kind] ?? 0) + (b.faults[kind] ?? 0)]),
  );
  const latency = mergeRanges(a.latency, b.latency);
  const duration = mergeRanges(a.duration, b.duration);
  const recovery = mergeRanges(a.recovery, b.recovery);
  return {
    ...(latency && { latency }),
    ...(duration && { duration }),
    ...(recovery && { recovery }),
    faults,
  };
}

function mergeRanges(a: MicrosRange | undefined, b: MicrosRange | undefined): MicrosRange | undefined {
  return a && b ? [Math.min(a[0], b[0]), Math.max(a[1], b[1])] : (a ?? b);
}

/**
 * Explains why a run lasts longer than its `duration`, such as `duration 1 min, then 3 min of recovery`.
 * Returns null if there was no recovery phase.
 */
export function formatPhases({ duration, recovery }: Injected): string | null {
  if (duration === undefined || recovery === undefined) return null;
  return `duration ${formatRange(duration)}, then ${formatRange(recovery)} of recovery`;
}

/**
 * Formats the injected faults as one line, such as `latency 50–200 ms, 3 partitions, 2 isolations`. With more
 * than `maxKinds` kinds, only the main ones are named.
 */
export function formatInjected({ latency, faults }: Injected, maxKinds = MAX_KINDS): string {
  const all = faultsOf(faults);
  const named = all.filter(([kind]) => all.length <= maxKinds || MAIN_KINDS.includes(kind));
  const others = all.reduce((sum, entry) => sum + (named.includes(entry) ? 0 : entry[1]), 0);
  return [
    ...(latency === undefined ? [] : [`latency ${formatRange(latency)}`]),
    ...(all.length === 0 ? ['no faults'] : formatFaultCounts(Object.fromEntries(named))),
    ...(others === 0
      ? []
      : [named.length === 0 ? formatCount(others, 'fault') : formatCount(others, 'other fault')]),
  ].join(', ');
}

/** Returns the number of faults of each kind that has any. Repairs, such as a restart, are no faults. */
export function faultsOf(counts: Injected['faults']): readonly (readonly [kind: string, times: number])[] {
  return Object.entries(counts).filter(([kind, times]) => times > 0 && !isRepair(kind));
}

function isRepair(kind: string): boolean {
  return isFaultKey(kind) && FAULTS[kind].isRepair === true;
}

function formatRange([min, max]: MicrosRange): string {
  return joinRange(durationOfMicros(min), durationOfMicros(max));
}
