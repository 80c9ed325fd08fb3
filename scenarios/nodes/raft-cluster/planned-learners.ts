import type { FaultPlan, NodeIndex } from '../../../sim/index.ts';
import type { ClusterRequest, ClusterLayout } from './system.ts';
import { memberName } from './system.ts';

/**
 * Returns the controllers that the plan joins as learners. A blank controller joins the first cluster that it
 * finds, before any operator request, so its own settings must specify the learner role. The operator's first
 * request about a node decides: one that is promoted or demoted before it is joined was already a member.
 *
 * If the cluster has yet to be bootstrapped, this applies only to the spares, because every other node starts
 * blank and is a voter.
 */
export function plannedLearners(
  { requests }: FaultPlan,
  { voters, spares, controller }: Pick<ClusterLayout, 'voters' | 'spares' | 'controller'>,
): readonly NodeIndex[] {
  const decided = new Map<string, boolean>();
  for (const { body } of requests) {
    const request = body as ClusterRequest;
    if (request.kind !== 'join' && request.kind !== 'promote' && request.kind !== 'demote') continue;
    if (!decided.has(request.node))
      decided.set(request.node, request.kind === 'join' && request.as === 'learner');
  }
  const first = (controller?.bootstrapExpect ?? 0) > 0 ? voters : 0;
  const nodes = Array.from({ length: voters + spares }, (_, node) => node);
  return nodes.filter((node) => node >= first && decided.get(memberName(node)) === true);
}
