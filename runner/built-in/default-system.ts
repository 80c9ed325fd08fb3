import type { DEFAULT_SCENARIO } from '../../scenarios/system/default-scenario.ts';
import { FALLBACK_SCENARIO, obstacleToDefault } from '../../scenarios/system/default-scenario.ts';
import * as controllers from '../../exports/controllers.ts';
import controllerCluster, { builtInCluster } from '../../scenarios/index.ts';
import { MODEL_CHECKED_SYSTEMS } from '../../scenarios/runs/search/raft-systems.ts';
import { releaseOf, upgradedScenario } from '../../scenarios/system/upgrades.ts';
import { STANDARD_SCENARIO } from '../backend/run-request.ts';
import { BUILT_IN_PROBES } from '../coverage/built-in-probes.ts';
import { scenarioFolder } from './scenario-folder.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';

const { form, scenarios = '' } = controllerCluster;
if (form === undefined) throw new Error('the system that comes with Lockstep has no scenarios');

const loaded: LoadedSystem = {
  path: `${scenarios}/index.ts`,
  name: 'controllers',
  // The built-in system is covered by the digest of Lockstep itself.
  digest: '',
  system: controllerCluster,
  programSupport: null,
  reload: null,
  stackOf: () => [],
  isShipped: true,
  ...(BUILT_IN_PROBES && { probes: BUILT_IN_PROBES }),
};

/** The system that the command runs when no other is named. Only this file of the command imports it. */
export const DEFAULT_SYSTEM = {
  loaded,
  form,
  properties: form.propertiesOf(form.plainest),
  catalogue: scenarioFolder(scenarios, STANDARD_SCENARIO satisfies typeof DEFAULT_SCENARIO, form),
  /** The folders with further scenarios, in a checkout. */
  storedFolders: ['kept', 'regressions', 'false-alarms'].map((name) => `${scenarios}/${name}`),
  fallback: FALLBACK_SCENARIO,
  obstacleToDefault,
  /** For `--upgrade-from`: the system with an earlier commit's controllers, and a scenario that starts with them. */
  withRelease: builtInCluster,
  releaseOf,
  upgraded: upgradedScenario,
  /** The parts of the built-in system that are small enough for the model checker (`explore`), by name. */
  searched: MODEL_CHECKED_SYSTEMS,
  /** The import path through which a user's module extends the built-in system, with its exports. */
  entryPoint: ['lockstep/controllers', controllers] as const,
};

export type { ClusterRelease } from '../../scenarios/nodes/releases/release.ts';

// The formatters for reports about running controllers.
export { clusterFormatters } from '../../scenarios/observers/labels/cluster-labels.ts';

// The comparison behind `npm run compare`.
export { compareInSlices } from '../../scenarios/runs/compare/compare.ts';
export type { VariantResult } from '../../scenarios/runs/compare/compare.ts';
export { DETECTION_VARIANTS } from '../../scenarios/runs/compare/detection-variants.ts';

// The configuration reader of `lockstep controller`.
export { readController } from '../../scenarios/input/configuration/read-controller.ts';
export type { ControllerFile } from '../../scenarios/input/configuration/read-controller.ts';

// The runs of the gate for the documented properties.
export { PLAIN_NODES, PLAIN_SCENARIO, documentedRuns } from '../../scenarios/system/documented-runs.ts';
export { withQuietEnd } from '../../scenarios/runs/generate/ending.ts';
export type {
  DocumentedInput,
  DocumentedRuns,
  DocumentedScenarios,
} from '../../scenarios/system/documented-runs.ts';
