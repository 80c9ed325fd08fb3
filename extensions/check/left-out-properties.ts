import { ASSERTIONS_HOLD } from '../programs/api/simulation.ts';
import type { Accepted } from './accept-file.ts';
import { UNCHECKED } from './check-report.ts';
import type { PropertyCoverage } from './experiments/lab/property-coverage.ts';

/** The sentences of a report about the declared properties that a check has not checked. */
export interface LeftOutProperties {
  /** One for each property that the user could take for checked. These leave the check incomplete. */
  readonly omissions: readonly string[];
  /** Those for the other properties. */
  readonly notes: readonly string[];
}

/** Describes what a check has left out of a system's properties. */
export function leftOutProperties(
  coverage: readonly PropertyCoverage[],
  { accept }: Pick<Accepted, 'accept'>,
  acceptFile: string,
): LeftOutProperties {
  const [omissions, notes]: [string[], string[]] = [[], []];
  for (const each of coverage) {
    if (each.kind !== 'unchecked') continue;
    const { id, reason } = each;
    const text = `${id}: no experiment has checked it${reason === null ? '' : `, ${reason}`}`;
    // A program that imports `lockstep/assert` need not have an assertion.
    if (id === ASSERTIONS_HOLD) notes.push(`${id}: no experiment has reached an assertion`);
    else if (accept.includes(UNCHECKED + id)) notes.push(text);
    else omissions.push(`${text}. To allow that, list '${UNCHECKED}${id}' under accept in ${acceptFile}`);
  }
  const skipped = coverage.flatMap(({ id, kind }) => (kind === 'needs-runs' ? id : []));
  if (skipped.length > 0) notes.push(`properties that need runs with seeds: ${skipped.join(', ')}`);
  return { omissions, notes };
}
