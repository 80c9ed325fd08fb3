import type { ProcessTypes, PropertyFamily, PropertyInfo } from '../../../../../sim/index.ts';
import { isInvariant } from '../../../../../sim/checks/invariants/always.ts';
import { ACCEPTED_FAILURE } from '../../../../../sim/checks/property/accepted-failure.ts';
import type { PropertyChecker } from '../../../../../sim/world/property-checker.ts';
import { addCoverage } from '../property-coverage.ts';
import type { PropertyCoverage } from '../property-coverage.ts';
import { hasMemory } from './checkable-properties.ts';

type Family = PropertyFamily<ProcessTypes>;

/** Records which of a system's properties the experiments of one simulation have checked. */
export class CoverageTally {
  private readonly coverage = new Map<string, PropertyCoverage>();
  private readonly ofDatabases: readonly Family[];

  /** `properties` are all of the system, and `checkable` the families that experiments watch. */
  constructor(
    properties: readonly PropertyInfo[],
    checkable: readonly Family[],
    ofDatabases: readonly Family[],
  ) {
    this.ofDatabases = ofDatabases;
    // In a system with headlines, nothing marks the properties that the user has listed.
    const isUnmarked = properties.some(({ headline }) => headline !== undefined);
    for (const { id, isOwn, objective } of properties)
      if (isUnmarked || isOwn === true || objective !== undefined)
        this.coverage.set(id, { id, kind: 'needs-runs' });
    // Any other monitor may wait for the end of a run, so it counts only once it has reported a check.
    for (const family of checkable.filter((each) => isInvariant(each) || !hasMemory(each, ofDatabases)))
      for (const { id } of family.properties) this.coverage.set(id, { id, kind: 'unchecked', reason: null });
  }

  get all(): readonly PropertyCoverage[] {
    return [...this.coverage.values()];
  }

  isChecked({ properties }: Family): boolean {
    return properties.every(({ id }) => this.coverage.get(id)?.kind === 'checked');
  }

  mark({ properties }: Family, kind: 'checked' | 'needs-runs'): void {
    for (const { id } of properties) if (this.coverage.has(id)) addCoverage(this.coverage, { id, kind });
  }

  /** Adds what a family's checker has seen in an experiment. */
  add(family: Family, checker: PropertyChecker<ProcessTypes>): void {
    // Only its end tells whether the query could run, and whether its tables have had rows. That runs no user code.
    if (this.ofDatabases.some(({ name }) => name === family.name))
      for (const monitor of checker.monitors) monitor.onEnd?.();
    for (const { id, status, undecided, couldNotFail, excused = [] } of checker.results()) {
      if (!this.coverage.has(id) || family.properties.every((each) => each.id !== id)) continue;
      const isChecked =
        status !== 'not-exercised' || excused.some(({ cause }) => cause === ACCEPTED_FAILURE.cause);
      const reason = undecided ?? couldNotFail ?? null;
      addCoverage(this.coverage, isChecked ? { id, kind: 'checked' } : { id, kind: 'unchecked', reason });
    }
  }
}
