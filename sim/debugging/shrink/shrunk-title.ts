import type { Violation } from '../../checks/property/violation.ts';

/** The maximum lengths of the name and the summary in a scenario file. */
const MAX_NAME_LENGTH = 60;
/** The length of the longest summary that a scenario file may have. */
export const MAX_SUMMARY_LENGTH = 300;

const MARK = '-shrunk';

/** Whether a scenario's name marks it as the result of shrinking. */
export function isShrunk(name: string): boolean {
  return name.endsWith(MARK);
}

/** Returns the name and the summary for the scenario that results from shrinking a failed run. */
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
