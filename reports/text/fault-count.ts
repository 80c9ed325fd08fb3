import { FAULTS, FAULT_KEYS, isFaultKey } from '../../sim/index.ts';
import { formatCount } from '../../sim/format/text/number-format.ts';

/**
 * Formats the number of faults of each kind, such as `8 partitions` or `1 crash`. Unknown kinds come last,
 * under their keys.
 */
export function formatFaultCounts(faults: Readonly<Record<string, number>>): string[] {
  const named = FAULT_KEYS.flatMap((key) => {
    const times = faults[key] ?? 0;
    return times === 0 ? [] : [formatCount(times, ...FAULTS[key].noun)];
  });
  const others = Object.keys(faults).filter((key) => !isFaultKey(key));
  return [...named, ...others.sort().map((key) => formatCount(faults[key] ?? 0, key, key))];
}
