import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { ObligationResult } from '../../checks/property/obligations.ts';
import type { Watch } from '../../checks/property/property.ts';
import type { RunResult } from '../../world/spec/run-spec.ts';
import { UNMET_OBLIGATION } from './finding.ts';
import type { Finding } from './finding.ts';
import type { RunFindings } from './system-run.ts';

/** Observes one run, and says which of the things that a definition asks for have taken effect in it. */
export interface Audit {
  readonly watches?: readonly Watch<ProcessTypes>[];
  /** Returns the obligations, after the run has ended. `findings` are those of the run's other observers. */
  results(result: RunResult, findings: readonly Finding[]): readonly ObligationResult[];
  /** See {@link RunFindings.lastSeen}. */
  lastSeen?(): NonNullable<RunFindings['lastSeen']>;
}

/** Returns an audit whose results are known before the run. */
export function auditOf(results: readonly ObligationResult[]): Audit {
  return { results: () => results };
}

/** Combines audits into one. */
export function allAudits(audits: readonly Audit[]): Audit {
  return {
    watches: audits.flatMap(({ watches = [] }) => watches),
    results: (result, findings) => audits.flatMap((audit) => audit.results(result, findings)),
    lastSeen: () => new Map(audits.flatMap((audit) => [...(audit.lastSeen?.() ?? [])])),
  };
}

/**
 * Returns the findings of a run with the results of its audit added. A violation ends a run early, so such a run only
 * reports what it has met.
 */
export function withAudit(found: RunFindings, audit: Audit, result: RunResult): RunFindings {
  const { findings = [], obligations = [] } = found;
  const results = [...(result.monitorObligations ?? []), ...audit.results(result, findings)].filter(
    ({ isMet }) => isMet || result.violation === null,
  );
  const warnings = results
    .filter(({ isMet, isWarning }) => !isMet && isWarning === true)
    .map(({ id, reason, remedy }): Finding => ({
      kind: UNMET_OBLIGATION,
      key: id,
      subjects: [],
      text: `${id} ${reason}`,
      ...(remedy !== undefined && { remedy }),
    }));
  const lastSeen = audit.lastSeen?.();
  return {
    ...found,
    ...(lastSeen !== undefined && lastSeen.size > 0 && { lastSeen }),
    ...(results.length > 0 && { obligations: [...obligations, ...results] }),
    ...(warnings.length > 0 && { findings: [...warnings, ...findings] }),
  };
}
