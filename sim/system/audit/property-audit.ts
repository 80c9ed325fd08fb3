import { LEADER_COMMITS } from '../../consensus/properties/liveness-properties.ts';
import type { ObligationResult } from '../../checks/property/obligations.ts';
import type { PropertyInfo } from '../../checks/property/property.ts';
import { auditOf } from '../../runs/results/audit.ts';
import type { Audit } from '../../runs/results/audit.ts';
import type { PropertyResult } from '../../world/spec/run-spec.ts';
import type { AuditedRun } from './audited-run.ts';

/**
 * A listed property that no run exercises makes the result vacuous, unless its monitor has found nothing to inspect. This
 * audit covers that exception: each entry of `properties` must inspect something in some run.
 */
export function propertyAudit({ system }: AuditedRun): Audit {
  return {
    results: ({ properties }) =>
      system.listedProperties.flatMap((family) =>
        inspection(family.properties, properties, {
          id: family.name,
          reason: 'because it has found nothing to inspect in any run',
          remedy: 'The reference says what it needs. If it does not apply to this system, remove it.',
          needsCampaign: true,
        }),
      ),
  };
}

/** A cluster that is never required to commit can be stuck in a run that passes. */
export function consensusAudit({ system, scope }: AuditedRun): Audit {
  if (system.cluster === null || !scope.generatesFaults) return auditOf([]);
  return {
    results: ({ properties }) =>
      inspection([LEADER_COMMITS], properties, {
        id: LEADER_COMMITS.id,
        reason: 'because no write was sent after the faults',
        remedy: 'Declare the request that commits an entry, in consensus.write.',
        needsCampaign: true,
      }),
  };
}

/** Returns whether one of the properties was exercised. Returns nothing if the verdict already says why none was. */
function inspection(
  infos: readonly PropertyInfo[],
  all: readonly PropertyResult[],
  obligation: Omit<ObligationResult, 'isMet'>,
): readonly ObligationResult[] {
  const results = all.filter(({ id }) => infos.some((info) => info.id === id));
  const isMet = results.some(({ exercised, excused }) => exercised > 0 || excused !== undefined);
  return isMet || (results.length > 0 && results.every(hadNothingToInspect))
    ? [{ ...obligation, isMet }]
    : [];
}

function hadNothingToInspect({ isWaived, undecided, couldNotFail }: PropertyResult): boolean {
  return isWaived === true && undecided === undefined && couldNotFail === undefined;
}
