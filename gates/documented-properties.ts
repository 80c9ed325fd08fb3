import { createHash } from 'node:crypto';
import { vocabularyOf } from '../reports/index.ts';
import {
  DEFAULT_SYSTEM,
  DOCUMENTED_SCENARIO,
  clusterFormatters,
  documentedRuns,
} from '../runner/built-in/default-system.ts';
import type { DocumentedRuns } from '../runner/built-in/default-system.ts';
import { configurationIn, scenarioIn } from '../runner/files/scenario-loader.ts';
import { ACTOR, MILLISECOND, PEER } from '../sim/index.ts';
import type { FaultPlan, ProcessTypes, TimedFault } from '../sim/index.ts';
import type { Gate } from './gate.ts';
import { faultPlans } from './plan/fault-plans.ts';
import { schedules } from './plan/schedules.ts';
import { seeds } from './plan/world-profiles.ts';
import { withScenarios } from './run/command-report.ts';
import { testHost } from './system/test-host.ts';
import * as fc from 'fast-check';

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
  const { config, nodes = 3, runs = 16, conformance = false, shrinkFor, ...others } = options;
  const [unknown] = Object.keys(others).sort();
  if (unknown !== undefined)
    throw new TypeError(
      `documentedProperties: there is no option '${unknown}'; available: config, conformance, nodes, runs, shrinkFor`,
    );
  if (!Number.isInteger(nodes) || nodes < 3 || nodes > 9)
    throw new TypeError('documentedProperties: nodes must be an integer from 3 to 9');
  const { form } = DEFAULT_SYSTEM;
  const documented = scenarioIn('documented', DOCUMENTED_SCENARIO, form);
  const { value: scenario, ignored = [] } =
    config === undefined
      ? { value: documented }
      : configurationIn(config, form, testHost(), (configuration, ...file) =>
          configuration.applied(documented, ...file),
        );
  const settings = JSON.stringify([scenario, nodes, conformance]);
  const name = `documented-${createHash('sha256').update(settings).digest('hex').slice(0, 8)}`;
  const cluster = documentedRuns({ ...scenario, name }, nodes, conformance);
  const notes = [
    ...ignored.map(({ line, message }) => `${config}:${line}: ${message}`),
    ...cluster.exemptions,
  ];
  if (notes.length > 0) console.warn(notes.join('\n'));
  return {
    of: fc.record({ seed: seeds(), plan: plansOf(cluster) }),
    spec: withScenarios(({ seed, plan }) => cluster.specOf(seed, plan), {
      name,
      fileOf: ({ seed, plan }, property) => cluster.fileOf(seed, plan, property),
    }),
    runs,
    // The command continues, and can also remove nodes, clients and settings.
    shrinkRuns: 30,
    ...(shrinkFor !== undefined && { shrinkFor }),
    exercise: cluster.exercise,
    vocabulary: vocabularyOf(clusterFormatters([...cluster.voters, ...cluster.spares])),
  };
}

function plansOf(cluster: DocumentedRuns): fc.Arbitrary<FaultPlan> {
  const { voters, spares, operator, span, timeout } = cluster;
  const timed = faultPlans(
    {
      nodes: [...voters, ...spares],
      favourites: ['@leader'],
      kinds: ['isolate', 'partition', 'cut', 'flap', 'clog', 'crash', 'pause'],
      messageKinds: ['vote', 'vote-response', 'join-check', 'join-finding', 'join-reserved'],
      span,
      timeout,
      atMost: 20,
    },
    schedules({ nodes: [operator], bodies: operatorActions(cluster), span, atMost: 16 }),
  );
  return fc.tuple(timed, fc.array(trialsOf(cluster), { maxLength: 8 })).map(([plan, trials]) => ({
    ...plan,
    faults: [...plan.faults, ...trials].toSorted((a, b) => a.at - b.at),
  }));
}

/** A fault that waits for a step of a protocol, and hits one of its participants. */
function trialsOf({ steps, span, timeout }: DocumentedRuns): fc.Arbitrary<TimedFault> {
  return fc.record(
    {
      at: fc.constantFrom(0, Math.floor(span / 4), Math.floor(span / 2)),
      after: fc.record({ state: fc.constantFrom(...steps) }, { noNullPrototype: true }),
      fault: fc.record(
        {
          kind: fc.constantFrom('crash', 'isolate', 'pause'),
          node: fc.constantFrom(ACTOR, PEER),
          for: fc.constantFrom(MILLISECOND, Math.ceil(timeout / 5), timeout, 4 * timeout),
        },
        { noNullPrototype: true },
      ),
    },
    { noNullPrototype: true },
  );
}

/** Any node can be asked to join: a blank one, a member, a removed one, one that is down, or one of another cluster. */
function operatorActions({ voters, spares, foreign }: DocumentedRuns): fc.Arbitrary<object> {
  const join = fc.record(
    {
      kind: fc.constant('join'),
      node: fc.oneof(fc.constantFrom(...voters, ...spares), fc.constantFrom(...spares, '@removed', foreign)),
      via: fc.constantFrom(...voters),
      as: fc.constant('learner'),
    },
    { requiredKeys: ['kind', 'node', 'via'] },
  );
  const misaddressed = fc
    .tuple(join, fc.constantFrom('tls:nowhere.lockstep:1280', 'tls:ctrl1.lockstep:1280'))
    .map(([action, address]) => ({ ...action, address }));
  return fc.oneof(
    { weight: 6, arbitrary: join },
    { weight: 1, arbitrary: misaddressed },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('remove'), node: fc.constantFrom(...spares) }) },
    { weight: 1, arbitrary: fc.constant({ kind: 'transfer' }) },
  );
}
