/**
 * What experiments have done with a property that the user's system declares:
 *
 * - `checked`: one of them could have violated it.
 * - `unchecked`: they are meant to check it, but none has.
 * - `needs-runs`: it needs the workload, the faults, the messages or the end of a run.
 */
export type PropertyCoverage =
  | { readonly id: string; readonly kind: 'checked' | 'needs-runs' }
  | { readonly id: string; readonly kind: 'unchecked'; readonly reason: string | null };

/** Adds a result to those of other experiments, by id. One check is enough, and a reason is better than none. */
export function addCoverage(all: Map<string, PropertyCoverage>, added: PropertyCoverage): void {
  const known = all.get(added.id);
  if (known === undefined || rankOf(added) > rankOf(known)) all.set(added.id, added);
}

function rankOf(coverage: PropertyCoverage): number {
  if (coverage.kind === 'unchecked') return coverage.reason === null ? 0 : 1;
  return coverage.kind === 'needs-runs' ? 2 : 3;
}
