import { untested } from '../../checks/property/claim.ts';
import { kindOfPayload } from '../../primitives/values/payloads.ts';
import type { Audit } from './audited-run.ts';

/**
 * A kind of message for which the plan waits must be sent in some run, unless the system declares it. Nothing else tells
 * it from a misspelt name, because kinds are discovered as they occur.
 */
export const awaitedKindAudit: Audit = ({ definition, system, input, scope, claim }) => {
  const awaited = system.undeclaredKindsIn(input.plan);
  if (awaited.length === 0) return;
  const sent = new Set<string>();
  // A generator may wait for a kind that only some runs have.
  const isDrawn = scope.generatesFaults && definition.generate !== undefined;
  return {
    onSend: (_from, _to, payload) => void sent.add(kindOfPayload(payload)),
    onResult() {
      const known = [...[...sent].sort(), ...(system.cluster?.states.keys() ?? [])];
      const reason = 'because no node has sent a message of that kind';
      const remedy = known.length === 0 ? undefined : `A plan can wait for: ${known.join(', ')}.`;
      for (const kind of awaited) {
        const unsent = untested(`the wait for '${kind}'`, reason, remedy);
        claim(isDrawn ? { ...unsent, scope: 'campaign' } : unsent, sent.has(kind));
      }
    },
  };
};
