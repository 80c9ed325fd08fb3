import { isDeepStrictEqual } from 'node:util';
import type { DefinedSystem, InputReduction, SystemInput } from '../../sim/index.ts';

/** The max number of other sizes with which a fix is checked. */
const MAX_SIZES = 4;

/**
 * Returns a shrunk run with each larger number of nodes that the `samples` of its scenario have. The largest comes
 * first, because the check of a fix may have time for only one. Shrinking has already tried the smaller ones.
 */
export function largerRuns<C>(
  shrunk: C,
  samples: readonly SystemInput[],
  reduction: InputReduction<SystemInput, C>,
  system: DefinedSystem,
): readonly SystemInput[] {
  const bySize = new Map<number, SystemInput>();
  const seen: C[] = [];
  for (const sample of samples) {
    const larger = reduction.withSizeOf?.(shrunk, sample) ?? null;
    if (larger === null || seen.some((each) => isDeepStrictEqual(each, larger))) continue;
    seen.push(larger);
    const input = reduction.inputOf(larger);
    bySize.set(system.build(input, true).system.nodes.length, input);
  }
  const ascending = [...bySize].toSorted(([a], [b]) => a - b).map(([, input]) => input);
  return [...ascending.splice(-1), ...ascending].slice(0, MAX_SIZES);
}

/** Returns an input of a user's system with those settings of `other` that add nodes, or null if none does. */
export function withSizeOf(
  input: SystemInput,
  other: SystemInput,
  system: DefinedSystem,
): SystemInput | null {
  const sizeOf = (each: SystemInput): number => system.nodesOf?.(each).length ?? 0;
  const larger = Object.entries(other.settings ?? {}).reduce((soFar, [key, value]): SystemInput => {
    if (soFar.settings?.[key] === value) return soFar;
    const changed = { ...soFar, settings: { ...soFar.settings, [key]: value } };
    try {
      return sizeOf(changed) > sizeOf(soFar) ? changed : soFar;
    } catch {
      // The system may reject a combination of settings that it never generates.
      return soFar;
    }
  }, input);
  return larger === input ? null : larger;
}
