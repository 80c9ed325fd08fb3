/**
 * What experiments have done with a property that the user's system declares:
 *
 * - `checked`: one of them could have violated it.
 * - `unchecked`: they are meant to check it, but none has.
 * - `needs-runs`: it is a safety property that needs the workload, the messages or the end of a run.
 * - `unclaimed`: it is about recovery from a run's faults, coverage or performance, for which `check` promises nothing.
 */
export type PropertyCoverage =
  | { readonly id: string; readonly kind: 'checked' | 'needs-runs' | 'unclaimed' }
  | { readonly id: string; readonly kind: 'unchecked'; readonly reason: string | null };

/** Adds a result to those of other experiments, by id. One check is enough, and a reason is better than none. */
export function addCoverage(all: Map<string, PropertyCoverage>, added: PropertyCoverage): void {
  const known = all.get(added.id);
  if (known === undefined || rankOf(added) > rankOf(known)) all.set(added.id, added);
}

function rankOf(coverage: PropertyCoverage): number {
  if (coverage.kind === 'unchecked') return coverage.reason === null ? 0 : 1;
  return coverage.kind === 'checked' ? 3 : 2;
}
