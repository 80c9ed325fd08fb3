import type { ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { backlogs } from './backlog.ts';
import { caughtRefusals } from './caught-refusals.ts';
import { programClues } from './clues.ts';
import { coincidentErrors } from './coincident-errors.ts';
import { neverListened } from './never-listened.ts';
import { programAttempts } from './program-attempts.ts';
import { programRecords } from './program-records.ts';
import { serverErrors } from './server-errors.ts';
import { silentConnections } from './silent-connections.ts';
import { unansweredRequests } from './unanswered-requests.ts';
import { uncheckedInvariants } from './unchecked-invariants.ts';
import { recoveryFindings } from './recovery/recovery-findings.ts';
import { repairingRestarts } from './recovery/repairing-restarts.ts';
import { unendedOutage } from './recovery/unended-outage.ts';

/** Combines the observers that collect warnings and statistics about programs for the report. */
export function programObserver(): RunObserver<ProcessTypes> {
  const observers = [
    programRecords(),
    programAttempts(),
    coincidentErrors(),
    repairingRestarts(),
    recoveryFindings(),
    unendedOutage(),
    neverListened(),
    caughtRefusals(),
    uncheckedInvariants(),
    silentConnections(),
    serverErrors(),
    unansweredRequests(),
    backlogs(),
  ];
  return {
    watches: [...observers.flatMap(({ watches }) => watches), programClues],
    findings(result) {
      const found = observers.map((each) => each.findings(result));
      const findings = found.flatMap((each) => each.findings ?? []);
      // A seed gets one second run, and suspected restarts take precedence.
      const [ends, tried, errors, restarts] = found;
      const { counts } = found.find((each) => each.counts?.effectiveFaults !== undefined) ?? {};
      return {
        ...ends,
        ...tried,
        ...errors,
        ...restarts,
        ...(counts && { counts }),
        ...(findings.length > 0 && { findings }),
      };
    },
  };
}
