import type { AcceptedSummary } from '../campaign/accepted-tally.ts';
import { formatCount } from '../../sim/format/text/number-format.ts';
import type { ExcusedChecks } from '../../sim/index.ts';
import { ACCEPTED_FAILURE } from '../../sim/checks/property/accepted-failure.ts';
import type { JunitCase, JunitOutcome } from './junit-suite.ts';

/** The outcome of a property that has an accepted failure, and no other. It has not held. */
export const ACCEPTED_OUTCOME: JunitOutcome = { kind: 'skipped', why: 'has an accepted failure' };

/** Whether an accepted failure is among the excused checks of a property. */
export function hasAcceptedFailure(excused: readonly ExcusedChecks[] = []): boolean {
  return excused.some(({ cause }) => cause === ACCEPTED_FAILURE.cause);
}

/** Returns a skipped case for each accepted failure, as `check` does for an accepted finding. */
export function acceptedCases(accepted: AcceptedSummary | null): JunitCase[] {
  return (accepted?.failures ?? []).map(({ failure, reason, runs }) => ({
    name: failure,
    realMs: 0,
    outcome: {
      kind: 'skipped',
      why: `is accepted, and ${runs === 0 ? 'did not occur' : `occurred in ${formatCount(runs, 'run')}`}: ${reason}`,
    },
  }));
}
