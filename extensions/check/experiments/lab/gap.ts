import { UNCHECKED } from '../../../../sim/checks/property/claim.ts';
import type { Claim } from '../../../../sim/checks/property/claim.ts';
import { normalizeMessage } from '../../../../sim/checks/property/signature.ts';
import type { PropertyCoverage } from './property-coverage.ts';

/** The kind of most gaps of a check. The kind of each is its label in the summary. */
export const NOT_CHECKED = 'not checked';

/** Returns the claim that a check has left something out. The entry `unchecked NAME` accepts it. */
export function leftOut(text: string, name = normalizeMessage(text)): Claim {
  return { kind: NOT_CHECKED, key: name, id: UNCHECKED + name, severity: 'gap', text };
}

/** Returns the gap of a property of the system, if the check should have covered it and has not. */
export function coverageGaps(coverage: PropertyCoverage): readonly Claim[] {
  const { id } = coverage;
  if (coverage.kind === 'needs-runs') return [leftOut(`${id}: only runs with seeds can check it`, id)];
  if (coverage.kind !== 'unchecked') return [];
  const { reason } = coverage;
  return [leftOut(`${id}: no experiment has checked it${reason === null ? '' : `, ${reason}`}`, id)];
}
