import { MILLISECOND } from '../../../../sim/index.ts';
import { missed } from '../../../../sim/checks/property/claim.ts';
import { normalizeMessage } from '../../../../sim/checks/property/signature.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';
import type { ClientSessions, RepeatedError } from '../../databases/shared/client-sessions.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isTolerated } from '../../runtime/tolerated-errors.ts';
import { FaultAftermath } from '../ready-made/fault-aftermath.ts';
import { NO_SERVER_ERRORS } from '../responses.ts';
import { trackOperations } from '../ready-made/operations.ts';
import { runningPrograms } from '../running-nodes.ts';

const INTERNAL_SERVER_ERROR = 500;

/** The errors of PostgreSQL and MariaDB that concurrent requests cause by themselves. A fault only makes them likelier. */
const OWN_ERRORS = [
  /violates unique constraint|^Duplicate entry/,
  /violates foreign key constraint|foreign key constraint fails/,
  /violates (?:check|exclusion) constraint|^CONSTRAINT .* failed/,
  /^deadlock detected|^Deadlock found/,
  /^could not serialize access/,
];

/** The longest time from a rejected statement to the response that it has caused. It allows for a rollback. */
const MAX_DELAY = 100 * MILLISECOND;

/** The responses with the status 500 that have followed one kind of error of one database. */
interface Suspicion {
  readonly sessions: ClientSessions;
  readonly kind: RegExp;
  readonly message: string;
  responses: number;
}

/**
 * A fault excuses the server errors around it, because calls fail or time out. But if a 500 has followed each conflict
 * that a database has reported, and no connection has failed meanwhile, the service does not handle that conflict.
 */
export const rejectedStatementAudit: Audit = ({ view, claim }) => {
  const suspicions: Suspicion[] = [];
  const faults = new FaultAftermath(view);
  return {
    parts: [faults],
    ...trackOperations(view, (operation) => () => {
      const { status } = Object(operation.response) as HttpResponse;
      if (status !== INTERNAL_SERVER_ERROR || !faults.hasBegun || faults.hasSeenFailure(operation)) return;
      const programs = runningPrograms(view).filter(({ kernel }) => faults.mayReach(operation, kernel.self));
      const tolerated = programs.flatMap(({ invocation }) => invocation.tolerate ?? []);
      const delay = Math.min(MAX_DELAY, view.now - operation.requestedAt);
      for (const program of programs) {
        const sessions = sessionsOf(program);
        if (sessions === undefined) continue;
        const since = view.localClock(program.kernel.self) - delay;
        for (const kind of OWN_ERRORS) {
          const { message } = errorsOf(sessions, kind).find(({ lastAt }) => lastAt >= since) ?? {};
          if (message === undefined || isTolerated(message, tolerated)) continue;
          const known = suspicions.find((each) => each.sessions === sessions && each.kind === kind);
          if (known === undefined) suspicions.push({ sessions, kind, message, responses: 1 });
          else known.responses += 1;
        }
      }
    }),
    onResult({ properties }) {
      if (!properties.some(({ id }) => id === NO_SERVER_ERRORS)) return;
      const remedy = "Handle that error, or name it in the program's option tolerate.";
      for (const { sessions, kind, message, responses } of suspicions) {
        if (responses < errorsOf(sessions, kind).reduce((sum, { times }) => sum + times, 0)) continue;
        const reason = `because a 500 has followed each time that the database reported: ${shorten(message)}`;
        claim(missed(`the server errors after "${normalizeMessage(shorten(message))}"`, reason, remedy));
      }
    },
  };
};

function errorsOf({ errors }: ClientSessions, kind: RegExp): readonly RepeatedError[] {
  return [...errors.values()].filter(({ message }) => kind.test(message));
}
