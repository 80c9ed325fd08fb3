import { defineExcuse } from '../../checks/property/excuse.ts';
import type { Reporter } from '../../checks/property/property.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { LEADER_RETURNS, OPERATIONS_SUCCEED } from './liveness-properties.ts';

/** So many members have left that the acceptance phase could require nothing. */
export const NO_QUORUM_LEFT = defineExcuse({
  effect: 'undecided',
  cause: 'because no quorum of voters was left after the faults',
  remedy: "Check why members have stopped, or report the role 'removed' or 'learner'.",
});

/** No seed can try an operation that adds a node. */
export const NO_SPARE = defineExcuse({
  effect: 'undecided',
  cause: 'because the cluster has no spare node to add',
  remedy: 'Add a node that is not in the initial configuration, or omit addVoter, addLearner and replace.',
});

/** `leader-returns` is not checked, and its failure has kept another goal from being tried. */
export const NO_STABLE_LEADER = defineExcuse({
  effect: 'undecided',
  cause: 'because the cluster had no stable leader',
  remedy: 'Check the property leader-returns to see why.',
});

const STEPS_WITH_SPARE: ReadonlySet<string> = new Set(['addVoter', 'addLearner', 'replace']);

/** Keeps a run from passing if a step was skipped for another reason than the chance of its seed. */
export function reportSkippedStep(step: string, cluster: ObservedCluster, report: Reporter): void {
  const { membership, reader } = cluster;
  if (STEPS_WITH_SPARE.has(step) && membership.startsWithAllNodes)
    report.excuse?.(OPERATIONS_SUCCEED.id, NO_SPARE);
  // Without a configuration, a node that does not run may have been removed, or never have joined.
  const knowsVoters = membership.isReported || reader.members.every((node) => cluster.isRunning(node));
  if (knowsVoters && !cluster.isCertain) report.excuse?.(LEADER_RETURNS.id, NO_QUORUM_LEFT);
}
