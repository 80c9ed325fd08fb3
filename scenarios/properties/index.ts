import type { ControllerLayerSettings } from '../nodes/raft-cluster/system.ts';
import { catchingUp } from './replication/catching-up/catching-up.ts';
import { clusterEventsFamily } from './reporting/cluster-events/cluster-events.ts';
import { clientOperations } from './replication/client-operations/client-operations.ts';
import { responseTimeouts } from './replication/client-operations/response-timeouts.ts';
import type { ClusterContext, ClusterFamily } from './cluster.ts';
import { costs } from './measures/costs.ts';
import { controllerCoverage, raftCoverage } from './coverage/index.ts';
import { bootstrapAgreement } from './discovery/bootstrap-agreement.ts';
import { failureDetection } from './discovery/failure-detection.ts';
import { asNamedIn } from './declaration.ts';
import { search } from './discovery/search.ts';
import { gossip } from './discovery/gossip.ts';
import { joins } from './joining/joins.ts';
import { eviction } from './membership/eviction/eviction.ts';
import { leaderChange } from './leadership/leader-change/leader-change.ts';
import { leaderEndpoint } from './leader-endpoint/leader-endpoint.ts';
import { refusals } from './membership/refusals/refusals.ts';
import { loneRequests } from './membership/lone-requests/lone-requests.ts';
import { membership } from './membership/membership.ts';
import { oneCluster } from './discovery/one-cluster/one-cluster.ts';
import { operating } from './membership/operating/operating.ts';
import { operatorsView } from './reporting/operators-view/operators-view.ts';
import { outputs } from './reporting/outputs/outputs.ts';
import { pace } from './pace/pace.ts';
import { perCluster } from './per-cluster/per-cluster.ts';
import { preferredLeader } from './transfers/preferred-leader.ts';
import { raftSafety } from './replication/raft-safety/raft-safety.ts';
import { acceptsWork } from './recovery/accepts-work.ts';
import { recovery } from './recovery/recovery.ts';
import { serving } from './recovery/serving.ts';
import { leadership } from './leadership/leadership.ts';
import { statuses } from './status/statuses.ts';
import { stepRules } from './steps/step-rules.ts';
import {
  joinValidation,
  leaderlessWarning,
  singleLeader,
  statusConvergence,
} from './observer/observed-families.ts';

export type { ClusterContext } from './cluster.ts';

/**
 * Returns the families of built-in properties that apply to a run with these settings. Those that compare the
 * members of a cluster are {@link perCluster}. The others judge single nodes, or the relations between clusters,
 * and see the whole run.
 */
export function clusterFamilies(context: ClusterContext): readonly ClusterFamily[] {
  const { controller, named = [] } = context;
  const above = controller === undefined ? [] : controllerFamilies(context, controller);
  return [...raftFamilies(context), ...above].map((family) => ({
    ...family,
    properties: family.properties.map((property) => asNamedIn(named, property)),
  }));
}

/** Returns the families of properties about the controller layer above Raft. */
function controllerFamilies(
  context: ClusterContext,
  controller: ControllerLayerSettings,
): readonly ClusterFamily[] {
  const statusDetails = perCluster(context, statuses);
  const joinDetails = joins(context);
  return [
    measuringFor(statusDetails, statusConvergence(context)),
    leaderlessWarning(context, controller),
    measuringFor(joinDetails, joinValidation(context, controller)),
    statusDetails,
    oneCluster(context),
    bootstrapAgreement(context),
    search(context),
    gossip(context),
    failureDetection(context),
    perCluster(context, eviction),
    leaderEndpoint(context),
    leaderChange(context),
    clusterEventsFamily(context),
    operatorsView(context),
    outputs(context),
    joinDetails,
    perCluster(context, operating),
    loneRequests(context),
    refusals(context),
    perCluster(context, preferredLeader),
    acceptsWork(context),
    ...controllerCoverage(),
  ];
}

/**
 * Returns the families of properties of a Raft cluster. The rules about single steps of a member form one
 * family, which includes the controllers' rules if the run has controllers.
 */
export function raftFamilies(context: ClusterContext): readonly ClusterFamily[] {
  const oneLeader = singleLeader(context);
  return [
    oneLeader,
    measuringFor(oneLeader, perCluster(context, leadership)),
    perCluster(context, raftSafety),
    stepRules(context),
    perCluster(context, catchingUp),
    perCluster(context, membership),
    perCluster(context, clientOperations),
    responseTimeouts(context),
    perCluster(context, recovery),
    perCluster(context, serving),
    pace(context),
    ...raftCoverage(context).map((family) => perCluster(context, () => family)),
    costs(context),
  ];
}

/** Returns a family whose measures are also recorded if only properties of `other` are selected. */
function measuringFor(other: ClusterFamily, family: ClusterFamily): ClusterFamily {
  return { ...family, measuresFor: other.properties.map(({ id }) => id) };
}
