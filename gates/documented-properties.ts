import { createHash } from 'node:crypto';
import {
  DEFAULT_SYSTEM,
  PLAIN_NODES,
  PLAIN_SCENARIO,
  documentedRuns,
  withQuietEnd,
} from '../runner/built-in/default-system.ts';
import { configuredScenario } from '../runner/files/configuration-loader.ts';
import { scenarioIn } from '../runner/files/scenario-loader.ts';
import { checkPeer, PEERS } from '../runner/host/peer-packages.ts';
import type { FaultPlan, ProcessTypes } from '../sim/index.ts';
import type { Gate } from './run/gate-options.ts';
import { seeds } from './plan/world-profiles.ts';
import { withScenarios } from './run/command-report.ts';
import { testHost } from './system/test-host.ts';
import * as fc from 'fast-check';
import { gap } from '../sim/checks/property/claim.ts';
import { mustBeUsed } from './unused-gate.ts';
import type {
  DocumentedInput,
  DocumentedRuns,
  DocumentedScenarios,
} from '../runner/built-in/default-system.ts';
import type { ConfiguredScenario } from '../runner/files/configuration-loader.ts';
import { faultPlans } from './plan/fault-plans.ts';
import { shrunkBy } from './shrink/shrunk-by.ts';
import { expectKnown } from '../sim/primitives/values/expect-known.ts';

const NO_PLAN: FaultPlan = { faults: [], requests: [] };

/** The options of {@link documentedProperties}. */
export interface DocumentedPropertiesOptions {
  /** The path of your controller's configuration, from the current directory. Default: the documented settings. */
  readonly config?: string;
  /** The number of voters at the start, from 3 to 9. Default: each run draws it, as the default scenario does. */
  readonly nodes?: number;
  /** The number of runs. Default: 16. */
  readonly runs?: number;
  /** Real-time limit for shrinking a failure, such as `30s`. Default: that of the command's `--shrink-for`. */
  readonly shrinkFor?: string;
  /** Changes no check. It is part of the name by which the gate finds its stored traces. */
  readonly conformance?: boolean;
  /** Whether each run ends with an acceptance phase, in which the cluster must work. Otherwise it ends quietly. Default: true. */
  readonly acceptance?: boolean;
}

/**
 * Returns a gate for the four documented properties of the controller cluster: single leader, status convergence,
 * leaderless warning and join validation, with the properties that support them. Its runs are those of the default
 * scenario, whose features and further faults fast-check draws and shrinks. A counterexample is then reported like a
 * seed, with a scenario file and a trace for `replay`.
 *
 * ```ts
 * test('our controllers', { timeout: 0 }, () => gate(documentedProperties({ config: './ctrl.yaml' })));
 * ```
 *
 * @throws {TypeError} if an option is invalid. An invalid configuration throws an error with its line
 */
export function documentedProperties(
  options: DocumentedPropertiesOptions = {},
): Gate<DocumentedInput, ProcessTypes> {
  checkPeer(PEERS.arbitraries);
  const { config, nodes, runs = 16, conformance = false, acceptance = true, shrinkFor } = options;
  expectKnown('documentedProperties', options, [
    'acceptance',
    'config',
    'conformance',
    'nodes',
    'runs',
    'shrinkFor',
  ]);
  if (nodes !== undefined && (!Number.isInteger(nodes) || nodes < 3 || nodes > 9))
    throw new TypeError('documentedProperties: nodes must be an integer from 3 to 9');
  if (typeof acceptance !== 'boolean')
    throw new TypeError('documentedProperties: acceptance must be true or false');
  const { form, catalogue } = DEFAULT_SYSTEM;
  const configured = (text = ''): ConfiguredScenario => {
    const scenario = scenarioIn('documented', text, form) as DocumentedScenarios['standard'];
    const files = config === undefined ? [] : [config];
    return configuredScenario(acceptance ? scenario : withQuietEnd(scenario), files, form, testHost());
  };
  const { scenario, findingsIn } = configured(catalogue.textOf(catalogue.standard));
  const plain = configured(PLAIN_SCENARIO).scenario;
  // The name identifies the gate's traces, so it depends only on what a stored trace has to share with it.
  const settings = JSON.stringify([plain, nodes ?? PLAIN_NODES, conformance]);
  const name = `documented-${createHash('sha256').update(settings).digest('hex').slice(0, 8)}`;
  const cluster = documentedRuns({ standard: { ...scenario, name }, plain: { ...plain, name } }, nodes);
  const choices = { nodes: nodes ?? null, durationMicros: null, properties: null };
  const { notes, configurationDefect = [] } = findingsIn(scenario, choices);
  if (notes.length > 0) console.warn(notes.join('\n'));
  const doubts = cluster.exemptions
    .concat(configurationDefect)
    .map((sentence) => gap('your configuration', `because ${sentence}`));
  const gate: ReturnType<typeof documentedProperties> = {
    of: documentedInputs(cluster),
    spec: withScenarios((input) => cluster.specOf(input), {
      name,
      doubts,
      fileOf: (...args) => cluster.fileOf(...args),
    }),
    runs,
    // The command continues, and can also remove nodes, clients and settings.
    shrinkRuns: 12,
    ...(shrinkFor !== undefined && { shrinkFor }),
    exercise: cluster.exercise,
  };
  return mustBeUsed(gate, 'documentedProperties(…)');
}

/** Draws each feature with its share, and adds further faults to one run in four. */
function documentedInputs({ features, further }: DocumentedRuns): fc.Arbitrary<DocumentedInput> {
  const percent = fc.noBias(fc.nat(99));
  const faults = faultPlans({ ...further, favourites: ['@leader'], atMost: 3 });
  const drawn = fc
    .tuple(fc.noBias(seeds()), percent, faults, fc.tuple(...features.map(() => percent)))
    .map(([seed, chance, plan, chances]): DocumentedInput => ({
      seed,
      plan: chance < 25 ? plan : NO_PLAN,
      features: features
        .filter(({ share }, index) => (chances[index] ?? 100) < 100 * share)
        .map(({ name }) => name),
      trials: true,
    }));
  return shrunkBy(drawn, (input) => simplerInputs(input).map((value) => ({ value })));
}

function simplerInputs(input: DocumentedInput): readonly DocumentedInput[] {
  const { plan, features = [], trials = false } = input;
  return [
    ...(plan.faults.length + plan.requests.length > 0 ? [{ ...input, plan: NO_PLAN }] : []),
    ...(features.length > 1 ? [{ ...input, features: [] }] : []),
    ...(trials ? [{ ...input, trials: false }] : []),
    ...features.map((name) => ({ ...input, features: features.filter((each) => each !== name) })),
  ];
}
