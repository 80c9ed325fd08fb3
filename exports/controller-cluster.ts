import { withQuietEnd } from '../scenarios/runs/generate/ending.ts';
import { DEFAULT_SCENARIO, ONE_CLUSTER_SCENARIO } from '../scenarios/system/default-scenario.ts';
import { withOwnProperties } from '../scenarios/system/own-properties.ts';
import type { ClusterProperty, ControllerCluster } from '../scenarios/system/own-properties.ts';
import { builtInScenario } from './built-in-scenario.ts';
import { expectKnown } from '../sim/primitives/values/expect-known.ts';

/** The options of {@link controllerCluster}. */
export interface ControllerClusterOptions {
  /** Your properties. They are checked beside the built-in ones, and a campaign must exercise them. */
  readonly properties: readonly ClusterProperty[];
  /** The name of the built-in scenario that generates the runs. Default: `chaos`. */
  readonly scenario?: string;
  /**
   * Whether the seeds of `chaos` draw their features, as they do without your properties. Nodes may then start
   * blank, be evicted, or form several clusters. Default: false, and the runs are those of the scenario `episodes`,
   * which has one cluster from the start.
   */
  readonly features?: boolean;
}

/**
 * Defines the built-in cluster of controllers with your own properties. Export it by default, and pass its file to `--system`.
 *
 * @throws {TypeError} if the scenario is not one of controllers, or a property has the id of another
 */
export function controllerCluster(options: ControllerClusterOptions): ControllerCluster {
  const given = { ...options };
  expectKnown('controllerCluster', given, ['properties', 'scenario', 'features']);
  const { properties, scenario = DEFAULT_SCENARIO, features = false } = given;
  if (!Array.isArray(properties)) throw new TypeError('controllerCluster: properties must be an array');
  if (typeof features !== 'boolean') throw new TypeError('controllerCluster: features must be true or false');
  if (features && scenario !== DEFAULT_SCENARIO)
    throw new TypeError(`controllerCluster: only the scenario ${DEFAULT_SCENARIO} has features`);
  const source = scenario === DEFAULT_SCENARIO && !features ? ONE_CLUSTER_SCENARIO : scenario;
  // A user's properties may assume that a run ends quietly.
  const cluster = withOwnProperties({ ...withQuietEnd(builtInScenario(source)), name: scenario }, properties);
  // A gate finds the user's module by this stack.
  return Object.assign(cluster, { definedAt: new Error('defined here').stack ?? '' });
}
