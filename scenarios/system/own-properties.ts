import { SpecError, objectiveProperties, withKnownHooks, microsOf } from '../../sim/index.ts';
import type {
  DefinedSystem,
  FaultPlan,
  Micros,
  ProcessTypes,
  PropertyFamily,
  PropertyInfo,
  RunSpec,
  StateView,
  Duration,
} from '../../sim/index.ts';
import type { ControllerState } from '../../core/controller/index.ts';
import { exactRange } from '../input/configuration/defaults.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import { clusterFormatters } from '../observers/labels/cluster-labels.ts';
import { HEADLINES } from '../properties/headlines.ts';
import { asController } from '../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { withSetting } from '../input/settings/paths.ts';
import { clusterSystem } from './cluster-system.ts';
import { ALL_PROPERTIES } from './known-properties.ts';
import { actionsOf } from './planned-actions.ts';
import { clusterOf } from './prepare.ts';
import { clusterForm } from './scenario-form.ts';

/** A property of the cluster: an invariant that `always` has declared, or a family with a monitor. */
export type ClusterProperty = PropertyFamily<ProcessTypes> | PropertyFamily<ClusterTypes>;

/** A run of the cluster with a given plan. The scenario provides the settings, the network and the clients. */
export interface PlannedRun {
  /**
   * The seed for delays, timeouts, the clients' requests, and the settings for which the scenario has a
   * range.
   */
  readonly seed: number | string;
  /** The number of voters at the start, which are named `ctrl1`, `ctrl2` and so on. */
  readonly nodes: number;
  /** The number of further controllers with blank disks, which a `start` fault powers on. Default: 0. */
  readonly spares?: number;
  /** Duration of fault injection, as text or in microseconds. The scenario's recovery follows. */
  readonly duration: Micros | Duration;
  /** The faults, instead of the scenario's. The body of each request is an `OperatorAction`. */
  readonly plan: FaultPlan;
}

/** The built-in cluster of controllers with further properties. */
export interface ControllerCluster extends DefinedSystem {
  /**
   * Builds the run of a plan, for `gate({ of, spec })` and `run`.
   *
   * @throws {SpecError} if the plan names a node that the run does not have, or lasts longer than the run
   */
  specOf(run: PlannedRun): RunSpec<ProcessTypes>;
}

/** A controller that is up, with its state. */
export interface RunningController {
  /** The node's name, such as `ctrl1`. */
  readonly name: string;
  /** Its state after its last step whose saves are durable. */
  readonly state: ControllerState;
}

/** Lists the controllers that run, in the order of their ids. Clients, services and nodes that are down are left out. */
export function controllersOf(world: StateView<unknown>): readonly RunningController[] {
  return world.nodes.flatMap((name) => {
    // The world of a cluster has no other states.
    const state = asController(world.state(name) as ClusterTypes['State'] | undefined);
    return state === undefined ? [] : [{ name, state }];
  });
}

/**
 * Defines a cluster of controllers that runs `scenario`, and checks `properties` in addition to the built-in
 * ones.
 *
 * @throws {TypeError} if one of them is not a property, or has the id of another
 */
export function withOwnProperties(
  scenario: Scenario,
  properties: readonly ClusterProperty[],
): ControllerCluster {
  const own = ownInfos(properties);
  // Only the user's properties have to be exercised: a run with other options may leave out built-in ones.
  const base: Scenario = { ...scenario, system: 'controllers', properties: 'all', exercise: [] };
  const families = properties.map((family) => withKnownHooks(family as PropertyFamily<ProcessTypes>));
  const system = clusterSystem(
    { form: { ...clusterForm(base, own), extendsSystem: 'controllers' } },
    families,
  );
  return Object.assign(system, {
    specOf: (run: PlannedRun) => {
      const input = plannedInput(base, run);
      return {
        ...system.build(input, true),
        words: clusterFormatters(clusterOf(input).nodes.map(({ name }) => name)),
      };
    },
  });
}

/**
 * Returns the descriptions of the user's own properties. Each is marked for its own line in a run's summary,
 * so that it is not counted among the built-in ones.
 */
function ownInfos(families: readonly ClusterProperty[]): readonly PropertyInfo[] {
  const taken = new Set([...ALL_PROPERTIES, ...objectiveProperties()].map(({ id }) => id));
  const infos = families.flatMap((family, index) => {
    if (isFamily(family)) return family.properties;
    throw new TypeError(
      `controllerCluster: properties[${index}] is not a property; declare one with always()`,
    );
  });
  return infos.map((info, index) => {
    if (taken.has(info.id))
      throw new TypeError(`controllerCluster: there already is a property '${info.id}'`);
    taken.add(info.id);
    // The lines of the speed and of the acceptance phase follow the other built-in ones.
    return { ...info, headline: { title: info.id, position: HEADLINES.length + 2 + index, kind: 'main' } };
  });
}

function isFamily(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'monitor' in value && 'properties' in value;
}

/**
 * Returns `base` with the seed, the size and the plan of a run.
 *
 * @throws {SpecError} if a request of the plan is invalid
 */
export function plannedScenario(
  base: Scenario,
  { seed, nodes, spares = 0, duration, plan }: PlannedRun,
): Scenario {
  return {
    ...withSetting(base, ['chaos'], undefined),
    seed,
    cluster: { ...base.cluster, nodes: exactRange(nodes), spares: exactRange(spares) },
    duration: exactRange(microsOf('duration', duration)),
    faults: actionsOf(plan),
  };
}

function plannedInput(base: Scenario, run: PlannedRun): GeneratedRun {
  const { seed, nodes } = run;
  const duration = microsOf('duration', run.duration);
  const input = generateRun(plannedScenario(base, run), seed, { nodes, duration });
  const [skipped] = input.plan.skipped ?? [];
  if (skipped === undefined) return input;
  const why = skipped.why === 'late' ? 'comes after the duration' : 'names a node that the run does not have';
  throw new SpecError('plan', `${JSON.stringify(skipped.what)} ${why}`);
}
