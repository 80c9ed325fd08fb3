import type { ControllerState, JoinRequest, OperatorVerb } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Configuration } from '../../cluster.ts';
import { memberOf, votersIn } from '../../tracking/log-reading.ts';

/** The outcome of an operator's request: a success with or without a change, or the code of a refusal. */
export type Outcome = 'changed' | 'unchanged' | 'NOT_A_MEMBER' | 'INVALID_CHANGE' | 'ALREADY_INITIALIZED';

/** Returns the outcome of a removal, a change of suffrage or a transfer, if a single machine executed it. */
export function outcomeOfOperation(
  operation: OperatorVerb,
  configuration: Configuration,
  leader: number,
): Outcome {
  const voters = votersIn(configuration.members);
  if (operation.verb === 'transfer-leadership') {
    if (operation.to === leader) return 'unchanged';
    const isPossible =
      operation.to === null ? voters > 1 : memberOf(configuration, operation.to)?.suffrage === 'voter';
    return isPossible ? 'changed' : 'INVALID_CHANGE';
  }
  const member = memberOf(configuration, operation.node);
  if (member === undefined) return operation.verb === 'remove' ? 'unchanged' : 'NOT_A_MEMBER';
  if (operation.verb === 'set-suffrage' && member.suffrage === operation.suffrage) return 'unchanged';
  return member.suffrage === 'voter' && voters === 1 ? 'INVALID_CHANGE' : 'changed';
}

/**
 * Returns the outcome of the join of a running node, if a single machine executed it. The result is null if the
 * node does not fit, which the properties of join validation judge, or if it is busy with something else.
 *
 * @param now the node's local time
 * @param isOnlyCluster whether a blank node can neither bootstrap nor meet another cluster
 */
export function outcomeOfJoin(
  { node, address, suffrage }: JoinRequest,
  configuration: Configuration,
  target: ControllerState,
  now: Micros,
  isOnlyCluster: boolean,
): Outcome | null {
  const { apiDownUntil, joining } = target.membership;
  if (address !== target.fixed.settings.address || now < apiDownUntil) return null;
  const member = memberOf(configuration, node);
  if (member !== undefined) return member.suffrage === suffrage ? 'unchanged' : 'ALREADY_INITIALIZED';
  const isFree = target.cluster === 0 && joining.target.durable.reservation === null;
  return isFree && isOnlyCluster && target.fixed.settings.joinAs === suffrage ? 'changed' : null;
}
