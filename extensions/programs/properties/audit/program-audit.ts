import { allAudits } from '../../../../sim/runs/results/audit.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { refusalAudit } from '../caught-refusals.ts';
import { connectionAudit } from './connection-audit.ts';
import { effectAudit } from './effect-audit.ts';
import { faultyCodeAudit } from './faulty-code.ts';
import { growthAudit } from './growth-audit.ts';
import { nodeAudit } from './node-obligations.ts';
import { recordAudit } from './record-audit.ts';
import { rejectedStatementAudit } from './rejected-statements.ts';
import { responseAudit } from './response-audit.ts';
import { writeAudit } from './write-audit.ts';

/** Returns the audit of what a definition asks of its programs: by their options, their records and their requests. */
export function programAudit(run: AuditedRun): Audit {
  return allAudits([
    nodeAudit(),
    recordAudit(run),
    responseAudit(run),
    connectionAudit(run),
    effectAudit(run),
    faultyCodeAudit(run),
    rejectedStatementAudit(run),
    growthAudit(run),
    writeAudit(run),
    refusalAudit,
  ]);
}
