import type { Violation } from '../property/violation.ts';

/** The longest name, and the longest summary, that a scenario's file may have. */
const MAX_NAME_LENGTH = 60;
const MAX_SUMMARY_LENGTH = 300;

const MARK = '-shrunk';

/** Whether a scenario of this name is what shrinking has left. */
export function isShrunk(name: string): boolean {
  return name.endsWith(MARK);
}

/** The name and the summary of what is left of a scenario's failed run. */
export function shrunkTitle(
  name: string,
  seed: number | string,
  violation: Violation,
): { readonly name: string; readonly summary: string } {
  const base = isShrunk(name) ? name.slice(0, -MARK.length) : name;
  const summary = `${violation.property} as in ${base}, seed ${seed}: ${violation.message}`;
  return {
    name: `${base.slice(0, MAX_NAME_LENGTH - MARK.length).replace(/-+$/, '')}${MARK}`,
    summary: summary.replace(/\s+/g, ' ').slice(0, MAX_SUMMARY_LENGTH),
  };
}
