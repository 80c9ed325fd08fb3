/** The numbers of the mutations whose expression was evaluated, and of those that might have had another value. */
export interface Probes {
  readonly reached: readonly number[];
  readonly changed: readonly number[];
}

const reached = new Set<number>();
const changed = new Set<number>();

/**
 * Records the evaluation of a mutation's original expression, and returns its value. `mutated` evaluates the
 * replacement. It is omitted if either has an effect, and the mutation then counts as a change.
 */
export function probe<Value>(number: number, original: Value, mutated?: () => unknown): Value {
  if (changed.has(number)) return original;
  reached.add(number);
  if (mutated === undefined || !gives(mutated, original)) changed.add(number);
  return original;
}

/** Returns what the probes have recorded since the last call. */
export function takeProbes(): Probes {
  const probes = { reached: [...reached], changed: [...changed] };
  reached.clear();
  changed.clear();
  return probes;
}

function gives(expression: () => unknown, value: unknown): boolean {
  try {
    return Object.is(expression(), value);
  } catch {
    return false;
  }
}
