import type { DefinedSystem, ProcessTypes, PropertyFamily } from '../../../../../sim/index.ts';
import { isInvariant } from '../../../../../sim/checks/invariants/always.ts';
import { ACCEPTED_FAILURE } from '../../../../../sim/checks/property/accepted-failure.ts';
import type { PropertyChecker } from '../../../../../sim/world/property-checker.ts';
import { NO_CRASH, NO_STORM } from '../../../../../sim/checks/property/built-in.ts';
import { ASSERTIONS_HOLD } from '../../../../programs/properties/assertions.ts';
import { defaultProperties } from '../../../../programs/properties/default-properties.ts';
import { addCoverage } from '../property-coverage.ts';
import type { PropertyCoverage } from '../property-coverage.ts';
import { hasMemory } from './checkable-properties.ts';
import { assertionsIn } from './declared-assertions.ts';
import type { DeclaredAssertion } from './declared-assertions.ts';

type Family = PropertyFamily<ProcessTypes>;

/** The ids of the properties that a system has without declaring them. Assertions are counted one by one. */
const IMPLICIT = [
  ASSERTIONS_HOLD,
  ...[
    NO_CRASH,
    NO_STORM,
    ...defaultProperties({ requests: [{ url: 'http://service/' }], hasDatabase: true }).flatMap(
      ({ properties }) => properties,
    ),
  ].map(({ id }) => id),
];
const NOT_REACHED = 'because no request reaches this assertion';

/** Records which of a system's properties the experiments of one simulation have checked. */
export class CoverageTally {
  private readonly coverage = new Map<string, PropertyCoverage>();
  private readonly ofDatabases: readonly Family[];
  private readonly assertions: readonly DeclaredAssertion[];
  /** The descriptions of the assertions that experiments have reached. */
  private readonly reached = new Set<string>();

  /** `checkable` are the families of the system that experiments watch. */
  constructor(
    { properties, programs = [] }: DefinedSystem,
    checkable: readonly Family[],
    ofDatabases: readonly Family[],
  ) {
    this.ofDatabases = ofDatabases;
    // In a system with headlines, nothing marks the properties that the user has listed.
    const isUnmarked = properties.some(({ headline }) => headline !== undefined);
    for (const { id, kind, isOwn, objective, headline } of properties) {
      const isSafety = kind === 'always' && objective === undefined && !IMPLICIT.includes(id);
      if (isOwn === true || objective !== undefined || headline !== undefined || (isUnmarked && isSafety))
        this.coverage.set(id, { id, kind: isSafety ? 'needs-runs' : 'unclaimed' });
    }
    // Any other monitor may wait for the end of a run, so it counts only once it has reported a check.
    for (const family of checkable.filter((each) => isInvariant(each) || !hasMemory(each, ofDatabases)))
      for (const { id } of family.properties) this.coverage.set(id, { id, kind: 'unchecked', reason: null });
    this.coverage.delete(ASSERTIONS_HOLD);
    this.assertions = [...new Set(programs.flatMap(({ sources }) => sources?.() ?? []))].flatMap(
      assertionsIn,
    );
  }

  get all(): readonly PropertyCoverage[] {
    const reached = [...this.reached];
    const ofAssertions = this.assertions.map(({ id, pattern }): PropertyCoverage =>
      reached.some((each) => pattern.test(each))
        ? { id, kind: 'checked' }
        : { id, kind: 'unchecked', reason: NOT_REACHED },
    );
    return [...this.coverage.values(), ...ofAssertions];
  }

  /** Notes that an experiment has evaluated the assertion with this description. */
  reach(description: string): void {
    this.reached.add(description);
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
    // Any other monitor may judge at the end of a run what it has only counted so far.
    else if (!isInvariant(family) && checker.monitors.some((monitor) => 'onEnd' in monitor)) return;
    for (const { id, status, undecided, couldNotFail, excused = [] } of checker.results()) {
      if (!this.coverage.has(id) || family.properties.every((each) => each.id !== id)) continue;
      const isChecked =
        status !== 'not-exercised' || excused.some(({ cause }) => cause === ACCEPTED_FAILURE.cause);
      const reason = undecided ?? couldNotFail ?? null;
      addCoverage(this.coverage, isChecked ? { id, kind: 'checked' } : { id, kind: 'unchecked', reason });
    }
  }
}
