import type * as fc from 'fast-check';
import { watchedRun } from '../../runner/run/run-world.ts';
import { kindOfFailure, traceLine, withCause } from '../../sim/index.ts';
import type { ProcessTypes, RunResult, RunSpec } from '../../sim/index.ts';
import { smallerValues } from '../shrink/drawn-values.ts';
import type { Gate } from './gate-options.ts';

/** A generated input whose run fails, with the run's result. */
interface FailingInput<D> {
  readonly input: D;
  readonly result: RunResult;
}

/** The result of shrinking a failing input. */
export interface ShrinkOutcome<D> {
  /** The first value that failed. */
  readonly first: FailingInput<D>;
  /** The smallest input that failed in the same way. */
  readonly best: FailingInput<D>;
  /** The number of runs that shrinking made. */
  readonly attempts: number;
  /** Whether shrinking stopped at its limit of runs or of time. */
  readonly spent: boolean;
}

/** The extra seeds for a smaller input, which often has the same bug but needs other delays to show it. */
const OTHER_SEEDS = [1, 2, 3, 4];

/**
 * Shrinks a failing value. Only failures of the same kind count, and no input runs twice. A numeric `seed` in an input
 * is the simulator's seed, so other seeds are also tried for an input with fewer faults or requests. `runs` is null if
 * the arbitrary cannot shrink the value, and `end` is a time of `performance.now`.
 */
export function shrinkInput<D, T extends ProcessTypes>(
  gate: Pick<Gate<D, T>, 'of' | 'spec'>,
  value: fc.Value<D>,
  failed: RunResult,
  { runs, end }: { readonly runs: number | null; readonly end: number },
): ShrinkOutcome<D> {
  const first = { input: value.value, result: failed };
  if (runs === null) return { first, best: first, attempts: 0, spent: false };
  const kindOf = (result: RunResult, spec: RunSpec<T>): string | null =>
    result.violation && kindOfFailure(withCause(result.violation), spec);
  const kind = kindOf(failed, gate.spec(first.input));
  const tried = new Set([traceLine({ draw: first.input })]);
  const isSpent = (): boolean => tried.size > runs || performance.now() >= end;
  let best = first;
  const fails = (input: D): boolean => {
    const key = traceLine({ draw: input });
    if (tried.has(key) || isSpent()) return false;
    tried.add(key);
    const spec = gate.spec(input);
    const result = watchedRun(spec);
    if (kindOf(result, spec) !== kind) return false;
    best = { input, result };
    return true;
  };
  const sizeOf = (input: D): number => {
    const { faults, requests } = gate.spec(input).plan;
    return faults.length + requests.length;
  };
  const failsWithSomeSeed = (input: D): boolean => {
    try {
      if (!hasSeed(input) || !hasSeed(best.input)) return fails(input);
      const kept = { ...input, seed: best.input.seed };
      const others = sizeOf(kept) < sizeOf(best.input) ? OTHER_SEEDS.map((seed) => ({ ...input, seed })) : [];
      return [kept, ...others].some(fails);
    } catch {
      // During shrinking, an error only means that this input does not fail in the same way.
      return false;
    }
  };
  const smaller = smallerValues(gate.of, value);
  for (let next = smaller.next(); next.done !== true && !isSpent();)
    next = smaller.next(failsWithSomeSeed(next.value));
  return { first, best, attempts: tried.size - 1, spent: isSpent() };
}

function hasSeed(input: unknown): input is { readonly seed: number } {
  return typeof input === 'object' && input !== null && 'seed' in input && typeof input.seed === 'number';
}
