import { MILLISECOND, PEER, SECOND, nodesOfFault } from '../../sim/index.ts';
import type { FaultPlan, Micros, ProcessTypes, RunSpec, TimedFault } from '../../sim/index.ts';
import type { Scenario } from '../file/scenario.ts';
import { printScenario } from '../file/scenario-schema.ts';
import { generateRun } from '../generate/generate-run.ts';
import { PROTOCOLS } from '../generate/trials/protocols.ts';
import { livenessExemptions } from '../properties/bounds.ts';
import { ACCEPTS_WORK } from '../properties/guarantees/recovery/accepts-work.ts';
import { HEADLINES } from '../properties/headlines.ts';
import { undocumentedSettings } from '../properties/observer/documented-conditions.ts';
import { FOREIGN } from '../raft-cluster/outsiders.ts';
import { hasPeer } from '../raft-cluster/states.ts';
import { OPERATOR, memberName } from '../raft-cluster/system.ts';
import { plannedScenario, withOwnProperties } from './own-properties.ts';
import type { PlannedRun } from './own-properties.ts';
import { propertiesOf } from './known-properties.ts';

/** The settings, the network and the clients under which the four properties are documented. It has no faults. */
export const DOCUMENTED_SCENARIO = `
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

const SPARES = 2;

/** The max threshold of the leaderless warning for which runs are made long enough to reach it. */
const MAX_WARNING: Micros = 300 * SECOND;

/** What a generator of plans needs in order to test the documented properties with one size of cluster. */
export interface DocumentedRuns {
  readonly voters: readonly string[];
  /** The blank nodes, of which one starts before the first election, and the other among the faults. */
  readonly spares: readonly string[];
  /** The node that belongs to another cluster. */
  readonly foreign: string;
  /** The node that makes the plan's requests. */
  readonly operator: string;
  /** The steps of joins, transfers and snapshots, as states that a fault can wait for. */
  readonly steps: readonly string[];
  /** The time in which faults start. */
  readonly span: Micros;
  /** Faults that last six times this are long enough for the warning. */
  readonly timeout: Micros;
  /** The main properties, apart from those that the settings rule out. */
  readonly exercise: readonly string[];
  /** Sentences about the main properties that the settings rule out. */
  readonly exemptions: readonly string[];
  /** Builds the run of a plan, which checks the main properties and those that support them. */
  specOf(seed: number, plan: FaultPlan): RunSpec<ProcessTypes>;
  /** Returns the text of a scenario file with the same run, which checks one property. */
  fileOf(seed: number, plan: FaultPlan, property: string): string;
}

/** Describes the runs with `size` initial voters. `scenario` is {@link DOCUMENTED_SCENARIO}, possibly with other settings. */
export function documentedRuns(scenario: Scenario, size: number, checksConformance = false): DocumentedRuns {
  const names = Array.from({ length: size + SPARES }, (_, index) => memberName(index));
  const spares = names.slice(size);
  const { controller, acceptance, options, profile } = generateRun(scenario, 0, {
    nodes: size,
    duration: SECOND,
  });
  const undocumented = controller === undefined ? [] : undocumentedSettings(controller);
  const warnAfter = controller?.leaderless.warnAfter ?? 0;
  const isWarningReached = warnAfter <= MAX_WARNING;
  const exempt = new Map<string, string>();
  if (undocumented.length > 0)
    exempt.set('converges-in-3s', `its limit does not apply with ${undocumented.join(', ')}`);
  if (!isWarningReached)
    exempt.set('warns-when-leaderless', 'no run lasts long enough for warnWhenLeaderlessFor above 5 min');
  const unworkable = livenessExemptions({ options, profile });
  const hasAcceptance = acceptance !== undefined;
  if (hasAcceptance && unworkable.length > 0)
    exempt.set(ACCEPTS_WORK, `its bounds do not apply with ${unworkable.join(', ')}`);
  const timeout = isWarningReached ? Math.round(warnAfter / 2) : 5 * SECOND;
  const span = 16 * timeout;
  const starts = spares.map((node, index) => ({
    at: MILLISECOND + (index * span) / 2,
    fault: { kind: 'start', node } as const,
  }));
  const properties = propertiesOf('controllers', {}, hasAcceptance)
    .filter(({ headline, tier }) => headline !== undefined && (checksConformance || tier !== 'conformance'))
    .map(({ id }) => id);
  const cluster = withOwnProperties(scenario, []);
  const runOf = (seed: number, { faults, requests }: FaultPlan): PlannedRun => {
    const plan = { faults: [...starts, ...faults], requests };
    return { seed, nodes: size, spares: SPARES, duration: span, plan };
  };
  return {
    voters: names.slice(0, size),
    spares,
    foreign: FOREIGN,
    operator: OPERATOR,
    steps: [...PROTOCOLS.join, ...PROTOCOLS.transfer, ...PROTOCOLS.snapshot].map(({ state }) => state),
    span,
    timeout,
    exercise: [...HEADLINES.map(({ property }) => property), ...(hasAcceptance ? [ACCEPTS_WORK] : [])].filter(
      (id) => !exempt.has(id),
    ),
    exemptions: [...exempt].map(([id, why]) => `${id} is not checked: ${why}.`),
    specOf: (seed, plan) => ({ ...cluster.specOf(runOf(seed, plan)), properties }),
    fileOf(seed, plan, property) {
      const run = runOf(seed, { ...plan, faults: plan.faults.filter(canHit) });
      return printScenario({ ...plannedScenario(scenario, run), properties: [property] });
    },
  };
}

/** A fault on the peer of a state that has none is always skipped, and a scenario file must not have it. */
function canHit({ after, fault }: TimedFault): boolean {
  return after === undefined || hasPeer(after.state) || !nodesOfFault(fault).includes(PEER);
}
