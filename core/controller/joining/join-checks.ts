import { KEEP_DATA } from '../data-advice.ts';
import { memberOf, refusal } from './join-context.ts';
import type { JoinContext, JoinCheckData, JoinParams, JoinRefusal } from './join-context.ts';

/** The result of validating a joining node's response to one check. */
type CheckResult =
  | { readonly kind: 'passed'; readonly found: string }
  /** The joining node is already this member, so the request is a repetition. */
  | { readonly kind: 'repeated'; readonly found: string }
  | { readonly kind: 'refused'; readonly refusal: JoinRefusal };

/**
 * Validates a joining node's response to one of the leader's three checks (layers): network, state or
 * consistency (requirements S2.1 to S2.3). It uses only the data of that layer.
 */
export function validateLayer(
  checkData: JoinCheckData,
  params: JoinParams,
  context: JoinContext,
): CheckResult {
  switch (checkData.layer) {
    case 'network':
      if (checkData.api) return pass('the connection and the API endpoint answer');
      return refuse('UNREACHABLE', 'the connection answers, but the API endpoint does not');
    case 'state':
      return validateState(checkData.cluster, checkData.incarnation, params, context);
    case 'consistency':
      return validateConsistency(checkData, params, context);
  }
}

function validateState(
  cluster: number,
  incarnation: number,
  params: JoinParams,
  context: JoinContext,
): CheckResult {
  if (cluster === 0) return pass('not initialised');
  if (cluster !== context.cluster) {
    return refuse('ALREADY_INITIALIZED', `initialised: a member of cluster ${cluster}`);
  }
  const member = memberOf(context.committed, params.node);
  if (member === undefined || member.incarnation !== incarnation) {
    const detail = 'initialised: it was a member of this cluster, and was removed';
    return refuse('ALREADY_INITIALIZED', detail, `${KEEP_DATA} Then ask again.`);
  }
  if (member.address !== params.address) {
    const detail = `initialised: a member of this cluster at ${member.address}`;
    return refuse('ALREADY_INITIALIZED', detail, 'Ask with the address that the member has.');
  }
  if ((member.suffrage === 'learner') !== (params.suffrage === 'learner')) {
    const detail = `initialised: a member of this cluster as ${member.suffrage}`;
    return refuse('ALREADY_INITIALIZED', detail, 'Ask for another suffrage of the member instead.');
  }
  return { kind: 'repeated', found: 'this very member already' };
}

function validateConsistency(
  checkData: Extract<JoinCheckData, { layer: 'consistency' }>,
  params: JoinParams,
  context: JoinContext,
): CheckResult {
  const { node, address } = params;
  const member = memberOf(context.active, node);
  if (member !== undefined) {
    return refuse(
      'TOPOLOGY_CONFLICT',
      `id ${node} belongs to a member with another incarnation: its disk was lost, or another node has its id`,
      'Remove that member first, then ask again.',
    );
  }
  const holder = context.active.find((each) => each.address === address);
  if (holder !== undefined) {
    return refuse('TOPOLOGY_CONFLICT', `address ${address} belongs to member ${holder.id}`);
  }
  if (checkData.address !== address) {
    return refuse('TOPOLOGY_CONFLICT', `the node says that its address is ${checkData.address}`);
  }
  if (majorVersion(checkData.version) !== majorVersion(context.version)) {
    return refuse('TOPOLOGY_CONFLICT', `version ${checkData.version} does not fit ${context.version}`);
  }
  if (checkData.deployment !== context.deployment) {
    return refuse('TOPOLOGY_CONFLICT', `deployment ${checkData.deployment}, not ${context.deployment}`);
  }
  if (checkData.founding) {
    return refuse(
      'TOPOLOGY_CONFLICT',
      'the node is about to found a cluster',
      'Wait for it, then ask again.',
    );
  }
  if (checkData.clusterInView !== 0 && checkData.clusterInView !== context.cluster) {
    return refuse('TOPOLOGY_CONFLICT', `the node knows of a cluster of its own, ${checkData.clusterInView}`);
  }
  return pass('id, address, version and deployment fit');
}

/** The major version, `v1` of `v1.6.2`, which decides protocol compatibility. */
function majorVersion(version: string): string {
  return version.replace(/\..*/s, '');
}

function pass(detail: string): CheckResult {
  return { kind: 'passed', found: detail };
}

function refuse(code: JoinRefusal['code'], detail: string, hint?: string): CheckResult {
  return { kind: 'refused', refusal: refusal(code, detail, hint) };
}
