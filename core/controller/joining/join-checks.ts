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
 * Validates a joining node's response to one layer of checks (requirements S2.1 to S2.3), using only that
 * layer's data.
 */
export function validateLayer(
  finding: JoinCheckData,
  question: JoinParams,
  context: JoinContext,
): CheckResult {
  switch (finding.layer) {
    case 'network':
      if (finding.api) return pass('the connection and the API endpoint answer');
      return refuse('UNREACHABLE', 'the connection answers, but the API endpoint does not');
    case 'state':
      return validateState(finding.cluster, finding.incarnation, question, context);
    case 'consistency':
      return validateConsistency(finding, question, context);
  }
}

function validateState(
  cluster: number,
  incarnation: number,
  question: JoinParams,
  context: JoinContext,
): CheckResult {
  if (cluster === 0) return pass('not initialised');
  if (cluster !== context.cluster) {
    return refuse('ALREADY_INITIALIZED', `initialised: a member of cluster ${cluster}`);
  }
  const member = memberOf(context.committed, question.node);
  if (member === undefined || member.incarnation !== incarnation) {
    const found = 'initialised: it was a member of this cluster, and was removed';
    return refuse('ALREADY_INITIALIZED', found, `${KEEP_DATA} Then ask again.`);
  }
  if (member.address !== question.address) {
    const found = `initialised: a member of this cluster at ${member.address}`;
    return refuse('ALREADY_INITIALIZED', found, 'Ask with the address that the member has.');
  }
  if ((member.suffrage === 'learner') !== (question.suffrage === 'learner')) {
    const found = `initialised: a member of this cluster as ${member.suffrage}`;
    return refuse('ALREADY_INITIALIZED', found, 'Ask for another suffrage of the member instead.');
  }
  return { kind: 'repeated', found: 'this very member already' };
}

function validateConsistency(
  finding: Extract<JoinCheckData, { layer: 'consistency' }>,
  question: JoinParams,
  context: JoinContext,
): CheckResult {
  const { node, address } = question;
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
  if (finding.address !== address) {
    return refuse('TOPOLOGY_CONFLICT', `the node says that its address is ${finding.address}`);
  }
  if (majorVersion(finding.version) !== majorVersion(context.version)) {
    return refuse('TOPOLOGY_CONFLICT', `version ${finding.version} does not fit ${context.version}`);
  }
  if (finding.deployment !== context.deployment) {
    return refuse('TOPOLOGY_CONFLICT', `deployment ${finding.deployment}, not ${context.deployment}`);
  }
  if (finding.founding) {
    return refuse(
      'TOPOLOGY_CONFLICT',
      'the node is about to found a cluster',
      'Wait for it, then ask again.',
    );
  }
  if (finding.clusterInView !== 0 && finding.clusterInView !== context.cluster) {
    return refuse('TOPOLOGY_CONFLICT', `the node knows of a cluster of its own, ${finding.clusterInView}`);
  }
  return pass('id, address, version and deployment fit');
}

/** The major version, `v1` of `v1.6.2`, which decides protocol compatibility. */
function majorVersion(version: string): string {
  const dot = version.indexOf('.');
  return dot < 0 ? version : version.slice(0, dot);
}

function pass(found: string): CheckResult {
  return { kind: 'passed', found };
}

function refuse(code: JoinRefusal['code'], found: string, remedy?: string): CheckResult {
  return { kind: 'refused', refusal: refusal(code, found, remedy) };
}
