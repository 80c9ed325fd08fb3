import { createHash } from 'node:crypto';
import { vocabularyOf } from '../reports/index.ts';
import {
  DEFAULT_SYSTEM,
  DOCUMENTED_SCENARIO,
  clusterFormatters,
  documentedRuns,
  withQuietEnd,
} from '../runner/built-in/default-system.ts';
import { configuredScenario } from '../runner/files/configuration-loader.ts';
import { scenarioIn } from '../runner/files/scenario-loader.ts';
import type { FaultPlan, ProcessTypes } from '../sim/index.ts';
import type { Gate } from './run/gate-options.ts';
import { documentedPlans } from './documented-plans.ts';
import { seeds } from './plan/world-profiles.ts';
import { withScenarios } from './run/command-report.ts';
import { testHost } from './system/test-host.ts';
import * as fc from 'fast-check';
import { doubt } from '../sim/property/obligations.ts';
import { mustBeUsed } from './unused-gate.ts';

/** The options of {@link documentedProperties}. */
export interface DocumentedPropertiesOptions {
  /** The path of your controller's configuration, from the current directory. Default: the documented settings. */
  readonly config?: string;
  /** The number of voters at the start, from 3 to 9. Default: 3. */
  readonly nodes?: number;
  /** The number of plans to try. Default: 16. */
  readonly runs?: number;
  /** Real-time limit for shrinking a failure, such as `30s`. Default: a fixed amount of work, about a minute. */
  readonly shrinkFor?: string;
  /** Whether to check the conformance rules too, which fail for intended changes of the controller. Default: false. */
  readonly conformance?: boolean;
  /** Whether each run ends with an acceptance phase, in which the cluster must work. Otherwise it ends quietly. Default: true. */
  readonly acceptance?: boolean;
}

/**
 * Returns a gate for the four documented properties of the controller cluster: single leader, status convergence,
 * leaderless warning and join validation. fast-check generates and shrinks the faults and the joins. A
 * counterexample is then reported like a seed, with a scenario file and a trace for `replay`.
 *
 * ```ts
 * test('our controllers', { timeout: 0 }, () => gate(documentedProperties({ config: './ctrl.yaml' })));
 * ```
 *
 * @throws {TypeError} if an option is invalid. An invalid configuration throws an error with its line.
 */
export function documentedProperties(
  options: DocumentedPropertiesOptions = {},
): Gate<{ readonly seed: number; readonly plan: FaultPlan }, ProcessTypes> {
  const {
    config,
    nodes = 3,
    runs = 16,
    conformance = false,
    acceptance = true,
    shrinkFor,
    ...others
  } = options;
  const [unknown] = Object.keys(others).sort();
  if (unknown !== undefined)
    throw new TypeError(
      `documentedProperties: there is no option '${unknown}'; available: acceptance, config, conformance, nodes, runs, shrinkFor`,
    );
  if (!Number.isInteger(nodes) || nodes < 3 || nodes > 9)
    throw new TypeError('documentedProperties: nodes must be an integer from 3 to 9');
  if (typeof acceptance !== 'boolean')
    throw new TypeError('documentedProperties: acceptance must be true or false');
  const { form } = DEFAULT_SYSTEM;
  const complete = scenarioIn('documented', DOCUMENTED_SCENARIO, form);
  const documented = acceptance ? complete : withQuietEnd(complete);
  const { scenario, findingsIn } = configuredScenario(
    documented,
    config === undefined ? [] : [config],
    form,
    testHost(),
  );
  const settings = JSON.stringify([scenario, nodes, conformance]);
  const name = `documented-${createHash('sha256').update(settings).digest('hex').slice(0, 8)}`;
  const cluster = documentedRuns({ ...scenario, name }, nodes, conformance);
  const { notes, configurationDefect = [] } = findingsIn(scenario, {
    nodes,
    durationMicros: null,
    properties: null,
  });
  if (notes.length > 0) console.warn(notes.join('\n'));
  const gate: ReturnType<typeof documentedProperties> = {
    of: fc.record({ seed: seeds(), plan: documentedPlans(cluster) }),
    spec: withScenarios(({ seed, plan }) => cluster.specOf(seed, plan), {
      name,
      doubts: cluster.exemptions
        .concat(configurationDefect)
        .map((sentence) => doubt('your configuration', `because ${sentence}`)),
      fileOf: ({ seed, plan }, property) => cluster.fileOf(seed, plan, property),
    }),
    runs,
    // The command continues, and can also remove nodes, clients and settings.
    shrinkRuns: 30,
    ...(shrinkFor !== undefined && { shrinkFor }),
    exercise: cluster.exercise,
    vocabulary: vocabularyOf(clusterFormatters([...cluster.voters, ...cluster.spares])),
  };
  return mustBeUsed(gate, 'documentedProperties(…)');
}
