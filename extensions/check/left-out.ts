import type { Accepted } from './accept-file.ts';
import { UNCHECKED } from '../../sim/checks/property/claim-id.ts';
import { UNDER_ACCEPT } from './check-report.ts';
import type { Gap } from './experiments/lab/gap.ts';
import type { PropertyCoverage } from './experiments/lab/property-coverage.ts';

/** The sentences of a report about what a check has left out. */
export interface LeftOut {
  /** Those that leave the check incomplete. */
  readonly omissions: readonly string[];
  readonly notes: readonly string[];
  /** The entries of the accept file that have turned an omission into a note. */
  readonly usedEntries: readonly string[];
}

/** Describes the gaps of a check, and the properties of its system that it has not checked. */
export function describeLeftOut(
  { gaps, coverage }: { readonly gaps: readonly Gap[]; readonly coverage: readonly PropertyCoverage[] },
  { accept }: Pick<Accepted, 'accept'>,
  acceptFile: string,
): LeftOut {
  const [omissions, notes]: [string[], string[]] = [[], []];
  const all = [...coverage.flatMap(gapOf), ...gaps];
  for (const { name, text } of all)
    if (accept.includes(UNCHECKED + name)) notes.push(text);
    else omissions.push(`${text}. To allow that, list '${UNCHECKED}${name}'${UNDER_ACCEPT}${acceptFile}`);
  const unclaimed = coverage.flatMap(({ id, kind }) => (kind === 'unclaimed' ? id : []));
  if (unclaimed.length > 0) notes.push(`properties that need runs with seeds: ${unclaimed.join(', ')}`);
  const usedEntries = accept.filter((entry) => all.some(({ name }) => entry === UNCHECKED + name));
  return { omissions, notes, usedEntries };
}

function gapOf(coverage: PropertyCoverage): readonly Gap[] {
  const { id: name } = coverage;
  if (coverage.kind === 'needs-runs') return [{ name, text: `${name}: only runs with seeds can check it` }];
  if (coverage.kind !== 'unchecked') return [];
  const { reason } = coverage;
  return [{ name, text: `${name}: no experiment has checked it${reason === null ? '' : `, ${reason}`}` }];
}
