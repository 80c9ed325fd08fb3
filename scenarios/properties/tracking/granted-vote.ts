import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';

/**
 * Returns the node whose vote, or pre-vote, for this term a step has received. Returns -1 for any other input,
 * such as a refusal.
 */
export function grantingNode(
  input: Input<ClusterTypes> | null,
  ballot: 'vote' | 'pre-vote',
  term: number,
): number {
  if (input?.kind !== 'receive' || input.message.kind !== 'vote-response') return -1;
  const { message } = input;
  const isGranted = message.granted && message.preVote === (ballot === 'pre-vote') && message.term === term;
  return isGranted ? input.from : -1;
}
