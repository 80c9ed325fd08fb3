import { UNMET } from '../../../sim/checks/property/claim.ts';
import { allObservers } from '../../../sim/runs/results/observers.ts';
import type { ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { backlogs } from './backlog.ts';
import { programClues } from './clues.ts';
import { coincidentErrors } from './coincident-errors.ts';
import { neverListened } from './never-listened.ts';
import { programAttempts } from './program-attempts.ts';
import { programRecords } from './program-records.ts';
import { serverErrors } from './server-errors.ts';
import { silentConnections } from './silent-connections.ts';
import { unansweredRequests } from './unanswered-requests.ts';
import { uncheckedInvariants } from './unchecked-invariants.ts';
import { repairingRestarts } from './recovery/repairing-restarts.ts';
import { unendedOutage } from './recovery/unended-outage.ts';

/** The warnings of the ready-made properties. Unlike their other claims, these also apply to a run that is not audited. */
const PROPERTY_WARNINGS: RunObserver<ProcessTypes> = {
  watches: [],
  findings: ({ monitorObligations = [] }) => ({
    findings: monitorObligations.filter(({ kind }) => kind !== UNMET),
  }),
};

/** Combines the observers that collect warnings and statistics about programs for the report. */
export function programObserver(): RunObserver<ProcessTypes> {
  return allObservers([
    programRecords(),
    programAttempts(),
    coincidentErrors(),
    // A seed gets one second run, and suspected restarts take precedence.
    repairingRestarts(),
    PROPERTY_WARNINGS,
    unendedOutage(),
    neverListened(),
    uncheckedInvariants(),
    silentConnections(),
    serverErrors(),
    unansweredRequests(),
    backlogs(),
    { watches: [programClues], findings: () => ({}) },
  ]);
}
