import { missedByChance } from '../../checks/property/claim.ts';
import type { Claim } from '../../checks/property/claim.ts';
import { LEADER_COMMITS } from '../../consensus/properties/liveness-properties.ts';
import type { PropertyResult } from '../../world/spec/run-spec.ts';
import type { Audit, AuditedRun } from './audited-run.ts';

/**
 * A listed property that no run exercises makes the result vacuous, unless its monitor has found nothing to inspect. This
 * audit covers that exception: each entry of `properties` must inspect something in some run.
 */
export const propertyAudit: Audit = (run) => ({
  onResult({ properties: all }) {
    const reason = 'because it has found nothing to inspect in any run';
    const remedy = 'The reference says what it needs. If it does not apply to this system, remove it.';
    for (const { name, properties } of run.system.listedProperties) {
      const results = all.filter(({ id }) => properties.some((info) => info.id === id));
      claimIfIdle(run, results, missedByChance(name, reason, remedy));
    }
  },
});

/** A cluster must serve what it declares. One that is never required to commit can be stuck in a run that passes. */
export const consensusAudit: Audit = (run) => {
  const parts = run.system.cluster?.auditors(run.view);
  if (parts === undefined) return;
  return {
    parts,
    onResult({ properties }) {
      for (const each of parts.flatMap((part) => part.claims())) run.claim(each);
      const results = properties.filter(({ id }) => run.scope.generatesFaults && id === LEADER_COMMITS.id);
      const remedy = 'Declare the request that commits an entry, in consensus.write.';
      const reason = 'because no write was sent after the faults';
      claimIfIdle(run, results, missedByChance(LEADER_COMMITS.id, reason, remedy));
    },
  };
};

/** Claims that none of the properties was exercised, unless the verdict already says why. */
function claimIfIdle({ claim }: AuditedRun, results: readonly PropertyResult[], idle: Claim): void {
  const isMet = results.some(({ exercised, excused }) => exercised > 0 || excused !== undefined);
  if (isMet || (results.length > 0 && results.every(hadNothingToInspect))) claim(idle, isMet);
}

function hadNothingToInspect({ isWaived, undecided, couldNotFail }: PropertyResult): boolean {
  return isWaived === true && undecided === undefined && couldNotFail === undefined;
}
