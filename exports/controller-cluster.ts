import { DEFAULT_SCENARIO } from '../scenarios/system/default-scenario.ts';
import { withOwnProperties } from '../scenarios/system/own-properties.ts';
import type { ClusterProperty, ControllerCluster } from '../scenarios/system/own-properties.ts';
import { builtInScenario } from './built-in-scenario.ts';

/** The options of {@link controllerCluster}. */
export interface ControllerClusterOptions {
  /** Your properties. They are checked beside the built-in ones, and a campaign must exercise them. */
  readonly properties: readonly ClusterProperty[];
  /** The name of the built-in scenario that generates the runs. Default: `chaos`. */
  readonly scenario?: string;
}

/**
 * Defines the built-in cluster of controllers with your own properties. Export it by default, and pass its file to `--system`.
 *
 * @throws {TypeError} if the scenario is not one of controllers, or a property has the id of another
 */
export function controllerCluster(options: ControllerClusterOptions): ControllerCluster {
  const { properties, scenario = DEFAULT_SCENARIO, ...others } = { ...options };
  const [unknown] = Object.keys(others).sort();
  if (unknown !== undefined)
    throw new TypeError(
      `controllerCluster: there is no option '${unknown}'; available: properties, scenario`,
    );
  if (!Array.isArray(properties)) throw new TypeError('controllerCluster: properties must be an array');
  const cluster = withOwnProperties(builtInScenario(scenario), properties);
  // A gate finds the user's module by this stack.
  return Object.assign(cluster, { definedAt: new Error('defined here').stack ?? '' });
}
