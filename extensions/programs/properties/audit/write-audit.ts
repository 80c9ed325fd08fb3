import type { ObligationResult } from '../../../../sim/index.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { isSettling } from '../../../../sim/world/spec/settling-process.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';
import { hasCommittedWrite } from '../../databases/shared/committed-writes.ts';
import { runningPrograms } from '../running-nodes.ts';

/** Doubts a database whose invariants have seen only its initial data, in which they can hardly fail. */
export function writeAudit({ system }: AuditedRun): Audit {
  const guarded = system.nodes.flatMap(({ name, process }) =>
    isSettling(process) && (process.invariants ?? []).length > 0 ? [name] : [],
  );
  let found: readonly ObligationResult[] = [];
  return {
    watches: [
      (view) => ({
        onEnd() {
          found = runningPrograms(view)
            .filter((each) => guarded.includes(each.name) && sessionsOf(each) !== undefined)
            .map((each) => ({
              id: `the invariants of ${each.name}`,
              isMet: hasCommittedWrite(each),
              reason: 'which saw only its initial data, because no client committed a write',
              remedy: 'Send requests that write, and see whether their transactions commit.',
            }));
        },
      }),
    ],
    results: () => found,
  };
}
