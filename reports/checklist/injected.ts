import { FAULTS, isFaultKey } from '../../sim/index.ts';
import type { MicrosRange } from '../../sim/index.ts';
import { formatCount, durationOfMicros } from '../../sim/format/text/number-format.ts';
import { faultsCounted } from '../text/fault-count.ts';

/** What the simulator did to a run, or to all runs of a campaign. */
export interface Injected {
  /** The lowest and highest one-way latency of the network without a fault; absent: not known. */
  readonly latency?: MicrosRange;
  /** The shortest and longest time with faults, of the runs that passed and had a recovery; absent: there were none. */
  readonly duration?: MicrosRange;
  /** The same for the recovery that followed, including any time that a property needed for its verdict. */
  readonly recovery?: MicrosRange;
  /** Number of faults by kind. */
  readonly faults: Readonly<Record<string, number>>;
}

/** With more kinds of fault than these, only {@link MAIN_KINDS} are named. */
const MAX_KINDS = 4;
const MAIN_KINDS: readonly string[] = ['partition', 'isolate', 'crash'];

/** Adds up two runs or campaigns. */
export function addInjected(a: Injected, b: Injected): Injected {
  const kinds = [...new Set([...Object.keys(a.faults), ...Object.keys(b.faults)])].sort();
  const faults = Object.fromEntries(
    kinds.map((kind) => [kind, (a.faults[kind] ?? 0) + (b.faults[kind] ?? 0)]),
  );
  const latency = widened(a.latency, b.latency);
  const duration = widened(a.duration, b.duration);
  const recovery = widened(a.recovery, b.recovery);
  return {
    ...(latency && { latency }),
    ...(duration && { duration }),
    ...(recovery && { recovery }),
    faults,
  };
}

function widened(a: MicrosRange | undefined, b: MicrosRange | undefined): MicrosRange | undefined {
  return a && b ? [Math.min(a[0], b[0]), Math.max(a[1], b[1])] : (a ?? b);
}

/** Why a run lasts longer than its `duration`: `duration 1 min, then 3 min of recovery without faults`. Null if it does not. */
export function formatPhases({ duration, recovery }: Injected): string | null {
  if (duration === undefined || recovery === undefined) return null;
  return `duration ${formatRange(duration)}, then ${formatRange(recovery)} of recovery without faults`;
}

/** `latency 50–200 ms, 3 partitions, 2 isolations`. With more than `maxKinds` kinds, only the main ones are named. */
export function formatInjected({ latency, faults }: Injected, maxKinds = MAX_KINDS): string {
  const all = Object.entries(faults).filter(([kind, times]) => times > 0 && !isRepair(kind));
  const named = all.filter(([kind]) => all.length <= maxKinds || MAIN_KINDS.includes(kind));
  const others = all.reduce((sum, entry) => sum + (named.includes(entry) ? 0 : entry[1]), 0);
  return [
    ...(latency === undefined ? [] : [`latency ${formatRange(latency)}`]),
    ...(all.length === 0 ? ['no faults'] : faultsCounted(Object.fromEntries(named))),
    ...(others === 0
      ? []
      : [named.length === 0 ? formatCount(others, 'fault') : formatCount(others, 'other')]),
  ].join(', ');
}

function isRepair(kind: string): boolean {
  return isFaultKey(kind) && FAULTS[kind].isRepair === true;
}

/** A unit that both ends share is written once. */
function formatRange([min, max]: MicrosRange): string {
  const [low, high] = [durationOfMicros(min), durationOfMicros(max)];
  if (low === high) return low;
  const unit = / \S+$/.exec(high)?.[0] ?? '';
  return low.endsWith(unit) && `${low} ${high}`.split(' ').length === 4
    ? `${low.slice(0, -unit.length)}–${high}`
    : `${low} to ${high}`;
}
