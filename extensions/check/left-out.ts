import type { Accepted } from './accept-file.ts';
import { UNCHECKED } from './check-report.ts';
import type { Gap } from './experiments/lab/gap.ts';
import type { PropertyCoverage } from './experiments/lab/property-coverage.ts';

/** The sentences of a report about what a check has left out. */
export interface LeftOut {
  /** Those that leave the check incomplete. */
  readonly omissions: readonly string[];
  readonly notes: readonly string[];
}

/** Describes the gaps of a check, and the properties of its system that it has not checked. */
export function describeLeftOut(
  { gaps, coverage }: { readonly gaps: readonly Gap[]; readonly coverage: readonly PropertyCoverage[] },
  { accept }: Pick<Accepted, 'accept'>,
  acceptFile: string,
): LeftOut {
  const [omissions, notes]: [string[], string[]] = [[], []];
  for (const { name, text } of [...coverage.flatMap(gapOf), ...gaps])
    if (accept.includes(UNCHECKED + name)) notes.push(text);
    else omissions.push(`${text}. To allow that, list '${UNCHECKED}${name}' under accept in ${acceptFile}`);
  const unclaimed = coverage.flatMap(({ id, kind }) => (kind === 'unclaimed' ? id : []));
  if (unclaimed.length > 0) notes.push(`properties that need runs with seeds: ${unclaimed.join(', ')}`);
  return { omissions, notes };
}

function gapOf(coverage: PropertyCoverage): readonly Gap[] {
  const { id: name } = coverage;
  if (coverage.kind === 'needs-runs') return [{ name, text: `${name}: only runs with seeds can check it` }];
  if (coverage.kind !== 'unchecked') return [];
  const { reason } = coverage;
  return [{ name, text: `${name}: no experiment has checked it${reason === null ? '' : `, ${reason}`}` }];
}
