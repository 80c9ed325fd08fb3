import type { PropertyFamily } from '../../sim/index.ts';
import type { ControllerLayerSettings } from '../raft-cluster/system.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { catchingUp } from './catching-up/catching-up.ts';
import { clusterEventsFamily } from './cluster-events/cluster-events.ts';
import { clientOperations } from './client-operations/client-operations.ts';
import type { ClusterContext } from './cluster.ts';
import { costs } from './costs/costs.ts';
import { controllerCoverage, raftCoverage } from './coverage/index.ts';
import { bootstrapAgreement } from './discovery/bootstrap-agreement.ts';
import { failureDetection } from './discovery/failure-detection.ts';
import { quorums } from './discovery/quorums.ts';
import { search } from './discovery/search.ts';
import { gossip } from './discovery/gossip.ts';
import { joinValidation } from './join-validation/join-validation.ts';
import { eviction } from './eviction/eviction.ts';
import { leaderEndpoint } from './leader-endpoint/leader-endpoint.ts';
import { leaderlessWarning } from './leaderless-warning/leaderless-warning.ts';
import { loneRequests } from './lone-requests/lone-requests.ts';
import { membership } from './membership/membership.ts';
import { oneCluster } from './one-cluster/one-cluster.ts';
import { operating } from './operating/operating.ts';
import { operatorsView } from './operators-view/operators-view.ts';
import { perCluster } from './per-cluster/per-cluster.ts';
import { preferredLeader } from './preferred-leader/preferred-leader.ts';
import { raftSafety } from './raft-safety/raft-safety.ts';
import { recovery } from './recovery/recovery.ts';
import { serving } from './recovery/serving.ts';
import { singleLeader } from './single-leader/single-leader.ts';
import { statusConvergence } from './status-convergence/status-convergence.ts';
import { stepRules } from './steps/step-rules.ts';

export type { ClusterContext } from './cluster.ts';

/**
 * Returns the families of built-in properties that apply to a run with these settings. Those that compare the
 * members of a cluster are {@link perCluster}. The others judge single nodes, or the relations between clusters,
 * and see the whole run.
 */
export function clusterFamilies(context: ClusterContext): readonly PropertyFamily<ClusterTypes>[] {
  const { controller } = context;
  return controller === undefined
    ? raftFamilies(context)
    : [...raftFamilies(context), ...controllerFamilies(context, controller)];
}

/** Returns the families of properties about the controller layer above Raft. */
function controllerFamilies(
  context: ClusterContext,
  controller: ControllerLayerSettings,
): readonly PropertyFamily<ClusterTypes>[] {
  return [
    perCluster(context, (own) => statusConvergence(own, controller)),
    oneCluster(context, controller),
    bootstrapAgreement(controller),
    quorums(),
    search(context),
    gossip(context, controller),
    failureDetection(context, controller),
    perCluster(context, (own) => eviction(own, controller)),
    leaderlessWarning(context, controller),
    leaderEndpoint(context),
    clusterEventsFamily(),
    operatorsView(),
    joinValidation(context, controller),
    perCluster(context, (own) => operating(own, controller)),
    loneRequests(context, controller),
    perCluster(context, (own) => preferredLeader(own, controller)),
    ...controllerCoverage(),
  ];
}

/**
 * Returns the families of properties of a Raft cluster. The rules about single steps of a member form one
 * family, which includes the controllers' rules if the run has controllers.
 */
export function raftFamilies(context: ClusterContext): readonly PropertyFamily<ClusterTypes>[] {
  return [
    perCluster(context, singleLeader),
    perCluster(context, raftSafety),
    stepRules(context),
    perCluster(context, catchingUp),
    perCluster(context, membership),
    perCluster(context, clientOperations),
    perCluster(context, recovery),
    perCluster(context, serving),
    ...raftCoverage(context).map((family) => perCluster(context, () => family)),
    costs(context),
  ];
}
