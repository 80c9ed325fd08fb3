import { missed } from '../../../../sim/checks/property/claim.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { isSettling } from '../../../../sim/world/spec/settling-process.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';
import { hasCommittedWrite } from '../../databases/shared/committed-writes.ts';
import { growingConnections } from '../connection-growth.ts';
import { NO_LEAKS } from '../ready-made/no-leaks.ts';
import { runningPrograms } from '../running-nodes.ts';
import { connectionAudit } from './connection-audit.ts';
import { effectAudit } from './effect-audit.ts';
import { refusalAudit } from './lasting-refusals.ts';
import { nodeAudit } from './node-claims.ts';
import { recordAudit } from './record-audit.ts';
import { rejectedStatementAudit } from './rejected-statements.ts';
import { responseAudit } from './response-audit.ts';

/** Finds connections that grow in number, unless the system has declined the default properties and lacks `noLeaks`. */
const growthAudit: Audit = ({ definition, system, view, claim }) => ({
  onEnd() {
    if (
      definition.defaultProperties !== false ||
      system.listedProperties.some(({ name }) => name === NO_LEAKS)
    )
      for (const each of growingConnections(view)) claim(each);
  },
});

/** Finds a database whose invariants have seen only its initial data, in which they can hardly fail. */
const writeAudit: Audit = ({ system, view, claim }) => ({
  onEnd() {
    const reason = 'which saw only its initial data, because no client committed a write';
    const remedy = 'Send requests that write, and see whether their transactions commit.';
    for (const each of runningPrograms(view)) {
      const { process } = system.nodes.find(({ name }) => name === each.name) ?? {};
      const isGuarded = process !== undefined && isSettling(process) && (process.invariants ?? []).length > 0;
      if (isGuarded && sessionsOf(each) !== undefined)
        claim(missed(`the invariants of ${each.name}`, reason, remedy), hasCommittedWrite(each));
    }
  },
});

/** The audits of what a definition asks of its programs: by their options, their records and their requests. */
export const PROGRAM_AUDITS: readonly Audit[] = [
  nodeAudit,
  recordAudit,
  responseAudit,
  refusalAudit,
  connectionAudit,
  effectAudit,
  rejectedStatementAudit,
  growthAudit,
  writeAudit,
];
