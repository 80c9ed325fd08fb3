/**
 * Returns how many consecutive seeds must pass for 95 % confidence that a bug is fixed, given that it failed
 * k of n runs. If the bug remained, that many seeds would all pass with a probability below 1/20, because (1
 * − k/n)^(3n/k) < e⁻³.
 */
export function seedsToConfirm(failures: number, runs: number): number {
  return Math.ceil((3 * runs) / failures);
}

/**
 * Returns the largest share of failing runs that this many passing seeds do not rule out with 95 % confidence. It is
 * the inverse of {@link seedsToConfirm}.
 */
export function maxFailingShare(passes: number): number {
  return Math.min(1, 3 / passes);
}
