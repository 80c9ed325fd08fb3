import type { ObligationResult } from '../../../../sim/index.ts';
import { auditOf } from '../../../../sim/runs/results/audit.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { growingConnections } from '../connection-growth.ts';
import { NO_LEAKS } from '../ready-made/no-leaks.ts';

/** Doubts connections that grow in number, unless the system has declined the default properties and lacks `noLeaks`. */
export function growthAudit({ definition, system }: AuditedRun): Audit {
  const isListed = system.listedProperties.some(({ name }) => name === NO_LEAKS);
  if (definition.defaultProperties === false && !isListed) return auditOf([]);
  const remedy = 'Close each connection on every path, or reuse it.';
  let found: readonly ObligationResult[] = [];
  return {
    watches: [(view) => ({ onEnd: () => void (found = growingConnections(view)) })],
    results: () => found.map((each) => ({ ...each, remedy })),
  };
}
