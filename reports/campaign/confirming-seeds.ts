/**
 * Returns how many consecutive seeds must pass for 95 % confidence that a bug is fixed, given that it failed
 * k of n runs. If the bug remained, that many seeds would all pass with a probability below 1/20, because (1
 * − k/n)^(3n/k) < e⁻³.
 */
export function seedsToConfirm(failures: number, runs: number): number {
  return Math.ceil((3 * runs) / failures);
}
