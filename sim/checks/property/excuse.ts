/**
 * - `exempt`: the promise does not apply, for a reason that the simulator knows or that the user has declared.
 * - `undecided`: the promise applies, but an apparent failure has another possible cause, or the wait was given up.
 */
type ExcuseDefinition = {
  /** A phrase that follows the effect: `12 exempt during a fault`. */
  readonly cause: string;
} & (
  | { readonly effect: 'exempt' }
  | {
      readonly effect: 'undecided';
      /** A sentence that names the option that would decide the check. */
      readonly remedy: string;
    }
);

/** A reason for which a check neither holds nor fails. {@link defineExcuse} creates it. */
export type Excuse = ExcuseDefinition & { readonly isDefined: true };

/**
 * Declares an excuse. It must hold only for what its cause can explain, and only while that lasts. The test in
 * `dev/excuses/` fails until a call of `testExcuse` shows that a real bug beside the cause is still reported.
 */
export function defineExcuse<const D extends ExcuseDefinition>(
  definition: D,
): D & { readonly isDefined: true } {
  return { ...definition, isDefined: true };
}

/** How often one excuse was applied to a property. */
export interface ExcusedChecks {
  readonly effect: Excuse['effect'];
  readonly cause: string;
  readonly checks: number;
}

/** Sums up the counts of equal causes, in the order in which they first occur. */
export function sumOfExcused(all: readonly ExcusedChecks[]): readonly ExcusedChecks[] {
  const sums = new Map<string, ExcusedChecks>();
  for (const each of all) {
    const key = `${each.effect} ${each.cause}`;
    sums.set(key, { ...each, checks: each.checks + (sums.get(key)?.checks ?? 0) });
  }
  return [...sums.values()];
}
