import { MILLISECOND, PEER, SECOND, SpecError, nodesOfFault } from '../../sim/index.ts';
import type { FaultPlan, Micros, ProcessTypes, RunSpec, TimedFault } from '../../sim/index.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { printScenario } from '../input/file/scenario-schema.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { livenessExemptions } from '../properties/bounds.ts';
import { ACCEPTS_WORK } from '../properties/recovery/accepts-work.ts';
import { HEADLINES } from '../properties/headlines.ts';
import { hasPeer } from '../nodes/raft-cluster/states.ts';
import { memberName } from '../nodes/raft-cluster/system.ts';
import { actionsOf } from './planned-actions.ts';
import { plannedScenario, withOwnProperties } from './own-properties.ts';
import type { PlannedRun } from './own-properties.ts';
import { propertiesOf } from './known-properties.ts';
import { exactRange } from '../input/configuration/defaults.ts';
import { FEATURE_NAMES } from '../input/file/scenario-keywords.ts';
import { withSetting } from '../input/settings/paths.ts';

/** The settings, the network and the clients of a run whose input has only a plan. Users' examples depend on them. */
export const PLAIN_SCENARIO = `
name: documented
summary: controllers with the documented settings on a 50–200 ms network
system: controllers
cluster:
  config:
    raft:
      warnWhenLeaderlessFor: 10s
      criticalWhenLeaderlessFor: 15s..30s
      electionTimeout: 2200ms..5s
      heartbeatTimeout: 1s..3s
      snapshotThreshold: 5..100
      maxAppendEntries: 4..64
      trailingLogs: 0..20
network: { latency: 50ms..200ms, duplicate: 0%..2% }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 4, rate: 1.5/s, queue: 64, visits: 1/s }
acceptance: drawn
`;

/** The default number of voters in such a run. */
export const PLAIN_NODES = 3;

const PLAIN_SPARES = 2;

/** The max threshold of the leaderless warning for which runs are made long enough to reach it. */
const MAX_WARNING: Micros = 300 * SECOND;

/** The features that the gate adds to the default scenario, with their shares, so that a mistake shows within few runs. */
const FURTHER_FEATURES = { absentVoter: 0.5 };

/** The input of one run of the gate for the documented properties. */
export interface DocumentedInput {
  readonly seed: number;
  /** The faults and the operator's requests that the run has besides those that its seed generates. */
  readonly plan: FaultPlan;
  /** The run's features of the default scenario, such as `eviction`. If absent, the seed generates no faults at all. */
  readonly features?: readonly string[];
  /** Whether a run with `features` has the targeted faults of the default scenario. Default: false. */
  readonly trials?: boolean;
}

/** The default scenario and {@link PLAIN_SCENARIO}, both possibly with other settings. */
export interface DocumentedScenarios {
  readonly standard: Scenario;
  readonly plain: Scenario;
}

/** What a gate needs in order to test the documented properties. */
export interface DocumentedRuns {
  /** The features that a run may have, each with its share of the runs. */
  readonly features: readonly { readonly name: string; readonly share: number }[];
  /** The nodes that every run has, and the times and kinds that suit further faults. */
  readonly further: {
    readonly nodes: readonly string[];
    readonly span: Micros;
    readonly timeout: Micros;
    readonly kinds: readonly ('isolate' | 'cut' | 'clog' | 'crash' | 'pause')[];
  };
  /** The main properties, apart from those that the settings rule out. */
  readonly exercise: readonly string[];
  /** Sentences about the main properties that the settings rule out. */
  readonly exemptions: readonly string[];
  specOf(input: DocumentedInput): RunSpec<ProcessTypes>;
  /** Returns the text of a scenario file with the same run, which checks one property. */
  fileOf(input: DocumentedInput, property: string): string;
}

/** Describes the gate's runs. `nodes` is the number of initial voters, unless the seeds draw it. */
export function documentedRuns({ standard, plain }: DocumentedScenarios, nodes?: number): DocumentedRuns {
  const size = nodes ?? PLAIN_NODES;
  const { controller, acceptance, options, profile } = generateRun(plain, 0, {
    nodes: size,
    duration: SECOND,
  });
  const warnAfter = controller?.leaderless.warnAfter ?? 0;
  const isWarningReached = warnAfter <= MAX_WARNING;
  const exempt = new Map<string, string>();
  if (!isWarningReached)
    exempt.set('warns-when-leaderless', 'no run lasts long enough for warnWhenLeaderlessFor above 5 min');
  const unworkable = livenessExemptions({ options, profile });
  const hasAcceptance = acceptance !== undefined;
  if (hasAcceptance && unworkable.length > 0)
    exempt.set(ACCEPTS_WORK, `its bounds do not apply with ${unworkable.join(', ')}`);
  const timeout = isWarningReached ? Math.round(warnAfter / 2) : 5 * SECOND;
  const checked = propertiesOf('controllers', {}, hasAcceptance);
  const cluster = withOwnProperties(plain, []);
  const shares = { ...standard.chaos?.features, ...FURTHER_FEATURES };
  const featured = withSetting(standard, ['chaos', 'features'], shares);
  const base = withSetting(
    nodes === undefined ? featured : withSetting(featured, ['cluster', 'nodes'], exactRange(nodes)),
    ['chaos', 'episodes'],
    // That episode lasts until the warning.
    standard.chaos?.episodes?.filter((name) => isWarningReached || name !== 'isolateLeader'),
  );
  const plainRun = ({ seed, plan }: DocumentedInput): PlannedRun => {
    const duration = 16 * timeout;
    const starts = Array.from({ length: PLAIN_SPARES }, (_, index) => ({
      at: MILLISECOND + (index * duration) / 2,
      fault: { kind: 'start', node: memberName(size + index) } as const,
    }));
    const whole = { faults: [...starts, ...plan.faults], requests: plan.requests };
    return { seed, nodes: size, spares: PLAIN_SPARES, duration, plan: whole };
  };
  return {
    features: FEATURE_NAMES.flatMap((name) => (shares[name] ? { name, share: shares[name] } : [])),
    further: {
      nodes: Array.from({ length: base.cluster?.nodes?.[0] ?? 1 }, (_, index) => memberName(index)),
      span: standard.duration?.[0] ?? SECOND,
      timeout: 2 * SECOND,
      kinds: ['isolate', 'cut', 'clog', 'crash', 'pause'],
    },
    exercise: [...HEADLINES.map(({ property }) => property), ...(hasAcceptance ? [ACCEPTS_WORK] : [])].filter(
      (id) => !exempt.has(id),
    ),
    exemptions: [...exempt].map(([id, why]) => `${id} is not checked: ${why}.`),
    specOf(input) {
      if (input.features !== undefined) {
        const spec = cluster.build(generateRun(drawnScenario(base, input), input.seed), true);
        return { ...spec, properties: checked.map(({ id }) => id) };
      }
      const properties = checked.filter(({ headline }) => headline !== undefined).map(({ id }) => id);
      return { ...cluster.specOf(plainRun(input)), properties };
    },
    fileOf({ plan, ...rest }, property) {
      const input = { ...rest, plan: { ...plan, faults: plan.faults.filter(canHit) } };
      const scenario =
        input.features === undefined ? plannedScenario(plain, plainRun(input)) : drawnScenario(base, input);
      return printScenario({ ...scenario, properties: [property] });
    },
  };
}

/**
 * Returns the default scenario with the features, the trials and the further faults of an input.
 *
 * @throws {SpecError} if it names a feature that the scenario does not offer
 */
function drawnScenario(
  { exercise: _exercise, ...base }: Scenario,
  { seed, plan, features = [], trials = false }: DocumentedInput,
): Scenario {
  const { trialsFor, features: offered = {}, ...chaos } = base.chaos ?? {};
  const unknown = features.find((name) => !Object.hasOwn(offered, name));
  if (unknown !== undefined) throw new SpecError('features', `these runs have no feature '${unknown}'`);
  const drawn = Object.fromEntries(features.map((name) => [name, 1]));
  return {
    ...base,
    seed,
    chaos: { ...chaos, features: drawn, ...(trials && trialsFor && { trialsFor }) },
    faults: actionsOf(plan),
  };
}

/** A fault on the peer of a state that has none is always skipped, and a scenario file must not have it. */
function canHit({ after, fault }: TimedFault): boolean {
  return after === undefined || hasPeer(after.state) || !nodesOfFault(fault).includes(PEER);
}
