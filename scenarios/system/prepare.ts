import { advertisementOf, reasonToHandOver } from '../../core/controller/index.ts';
import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import { BUILT_IN, objectiveFamily, worldFidelity } from '../../sim/index.ts';
import type { PropertyFamily, RunSpec, System } from '../../sim/index.ts';
import { withAcceptance } from '../runs/acceptance/with-acceptance.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import { clusterFamilies } from '../properties/index.ts';
import type { ClusterContext } from '../properties/index.ts';
import { withLostMajority } from '../properties/lost-majority.ts';
import { clientTerms } from '../nodes/raft-cluster/client-terms.ts';
import { outsidersIn } from '../nodes/raft-cluster/outsiders.ts';
import { plannedLearners } from '../nodes/raft-cluster/planned-learners.ts';
import { raftCluster, settingsOfNode } from '../nodes/raft-cluster/system.ts';
import type { ClusterLayout, ClusterRequest } from '../nodes/raft-cluster/system.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { slowestNetwork } from '../input/regions/regions.ts';

/**
 * Returns all property families of a generated run: the cluster's, the simulator's own, and those of its
 * objectives.
 */
export function familiesOf(generated: GeneratedRun): readonly PropertyFamily<ClusterTypes>[] {
  const { objectives, profile, plan } = generated;
  const context = contextOf(generated);
  return [
    ...clusterFamilies(context),
    worldFidelity<ClusterTypes>(profile),
    ...(objectives === undefined
      ? []
      : [withLostMajority(objectiveFamily(objectives, clientTerms, plan.requests), context)]),
  ];
}

/** Returns the context of a run for its properties and other observers. */
export function contextOf(generated: GeneratedRun): ClusterContext {
  const { options, profile, clients, clientSettings, controller, balancer } = generated;
  const { patience: clientTimeout, attemptTimeout: clientAttemptTimeout } = clientSettings;
  const above =
    controller === undefined ? {} : { controller, learners: plannedLearners(generated.plan, generated) };
  const clientTimeouts = clients === 0 ? {} : { clientTimeout, clientAttemptTimeout };
  const before = balancer === undefined ? {} : { balancer };
  const chance = {
    ...ifDefined('drawnTimeouts', generated.drawnTimeouts),
    ...ifDefined('drawnSessionLimit', generated.drawnSessionLimit),
  };
  const hasInit = generated.plan.requests.some(({ body }) => (body as ClusterRequest).kind === 'init');
  return {
    options,
    profile: { ...profile, network: slowestNetwork(profile.network, generated.workingLatency) },
    ...(hasInit && { hasInit }),
    ...chance,
    ...above,
    ...before,
    ...clientTimeouts,
    ...ifDefined('named', generated.named),
    ...ifDefined('acceptance', acceptanceOf(generated)),
  };
}

function acceptanceOf(generated: GeneratedRun): ClusterContext['acceptance'] {
  const { acceptance, span, controller, voters, spares } = generated;
  if (acceptance === undefined || controller === undefined) return undefined;
  const layout = layoutOf(generated);
  const all = Array.from({ length: voters + spares }, (_, id) =>
    advertisementOf(settingsOfNode(layout, controller, id)),
  );
  const handsOver = all.some((leader) => all.some((voter) => reasonToHandOver(leader, voter) !== null));
  return { from: span.chaos + span.recovery, handsOver };
}

const clusters = new WeakMap<GeneratedRun, System<ClusterTypes>>();

/** Returns the system of a generated run. It is cached for each run. */
export function clusterOf(generated: GeneratedRun): System<ClusterTypes> {
  const known = clusters.get(generated);
  if (known !== undefined) return known;
  const cluster = withAcceptance(raftCluster(layoutOf(generated)), generated, contextOf(generated));
  clusters.set(generated, cluster);
  return cluster;
}

/** Returns the size and the settings of a generated run's cluster. */
export function layoutOf(generated: GeneratedRun): ClusterLayout {
  const { voters, spares, clients, options, controller, clientSettings, balancer, discovery, through } =
    generated;
  const above = {
    ...(generated.perNode === undefined ? {} : { perNode: generated.perNode }),
    ...(controller === undefined ? {} : { controller, learners: plannedLearners(generated.plan, generated) }),
    ...(controller !== undefined && { outsiders: outsidersIn(generated.plan) }),
    ...(balancer === undefined ? {} : { balancer }),
    ...(discovery === undefined ? {} : { discovery }),
    ...(through === undefined ? {} : { through }),
  };
  const staggered = generated.staggered === undefined ? {} : { staggered: generated.staggered };
  return { voters, spares, clients, options, ...above, ...staggered, client: clientSettings };
}

/**
 * Builds the run specification from a generated run. Nothing is random here, so the same input gives the same
 * run. `properties` replaces the scenario's selection; properties of controllers are ignored for plain
 * members.
 */
export function prepare(generated: GeneratedRun, properties?: readonly string[]): RunSpec<ClusterTypes> {
  const { seed, profile, plan, span } = generated;
  const families = familiesOf(generated);
  const selected = applicable(properties ?? generated.properties, families);
  return {
    seed,
    system: clusterOf(generated),
    profile,
    plan,
    span,
    families,
    ...(selected === undefined ? {} : { properties: selected }),
  };
}

/** Returns those of the property ids that can be checked in this run. */
function applicable(
  ids: readonly string[] | undefined,
  families: readonly PropertyFamily<ClusterTypes>[],
): readonly string[] | undefined {
  if (ids === undefined) return undefined;
  const known = new Set(
    [BUILT_IN, ...families.map(({ properties }) => properties)].flat().map(({ id }) => id),
  );
  return ids.filter((id) => known.has(id));
}
