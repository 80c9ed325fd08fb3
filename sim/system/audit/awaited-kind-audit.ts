import type { ObligationResult } from '../../checks/property/obligations.ts';
import { kindOfPayload } from '../../primitives/values/payloads.ts';
import { auditOf } from '../../runs/results/audit.ts';
import type { Audit } from '../../runs/results/audit.ts';
import type { AuditedRun } from './audited-run.ts';

/**
 * A kind of message for which the plan waits must be sent in some run, unless the system declares it. Nothing else tells
 * it from a misspelt name, because kinds are discovered as they occur.
 */
export function awaitedKindAudit({ definition, system, input, scope }: AuditedRun): Audit {
  const awaited = system.undeclaredKindsIn(input.plan);
  if (awaited.length === 0) return auditOf([]);
  const sent = new Set<string>();
  const resultOf = (kind: string): ObligationResult => {
    const known = [...[...sent].sort(), ...(system.cluster?.states.keys() ?? [])];
    return {
      id: `the wait for '${kind}'`,
      isMet: sent.has(kind),
      reason: 'because no node has sent a message of that kind',
      ...(known.length > 0 && { remedy: `A plan can wait for: ${known.join(', ')}.` }),
      isRequired: true,
      // A generator may wait for a kind that only some runs have.
      ...(scope.generatesFaults && definition.generate !== undefined && { needsCampaign: true }),
    };
  };
  return {
    watches: [() => ({ onSend: (_from, _to, payload) => void sent.add(kindOfPayload(payload)) })],
    results: () => awaited.map(resultOf),
  };
}
