import type { Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { PARTITION_SHAPES } from '../../input/file/scenario-keywords.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { generateChaos, swarmEvery } from './chaos-faults.ts';
import type { ClusterSize } from './cluster-size.ts';
import { delayActions } from './episodes.ts';
import { chooseFaultBudget, swarmChaos } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';
import { generateKinds, occurs } from './fault-kinds.ts';
import { withFeatureActions } from './features/draw-features.ts';
import type { DrawnFeatures } from './features/draw-features.ts';
import type { GeneratedRun } from './generated-run.ts';
import type { Periods } from './periods.ts';
import { electionScale } from './raft-timing.ts';
import type { Timing } from './raft-timing.ts';
import { weightsOf } from './random-values.ts';
import type { Situation } from './situations.ts';
import { generateBootstrapTrials, generateTrials } from './trials/trials.ts';
import { MILLISECOND } from '../../../sim/index.ts';

/** The values that are drawn before the faults, which depend on them. */
interface DrawnSettings extends Pick<GeneratedRun, 'options' | 'profile'> {
  readonly size: ClusterSize;
  readonly timing: Timing;
  readonly controller: ControllerLayerSettings | undefined;
}

/**
 * Draws the actions of the `chaos` section, apart from its episodes. They follow the episodes, except for
 * the openings of features and the trials of a bootstrap.
 */
export function generateChaosActions(
  features: DrawnFeatures,
  situation: Situation,
  streams: Streams,
  { size, timing, options, controller, profile }: DrawnSettings,
  { trialsFrom, randomFrom: start, end: stop }: Periods,
): readonly ScenarioAction[] {
  const { chaos } = features.scenario;
  if (chaos === undefined) return [];
  const end = Math.max(0, stop - start);
  const scale = electionScale(timing);
  const chaosDefaults =
    chaos.swarm === true
      ? swarmChaos(streams, scale)
      : { lasts: DEFAULTS.lasts, atLeader: DEFAULTS.atLeader, armed: 0, absent: 0 };
  const kinds = generateKinds(chaos, chaos.absent ?? chaosDefaults.absent, controller !== undefined, streams);
  const voters = Array.from({ length: size.voters }, (_, index) => memberName(index));
  const spares = Array.from({ length: size.spares }, (_, index) => memberName(size.voters + index));
  const context: FaultContext = {
    streams,
    timing,
    scale,
    end,
    voters,
    spares,
    ...chooseFaultBudget(
      streams,
      { voters, spares },
      occurs(kinds, 'diskWipe', 'diskCorrupt'),
      occurs(kinds, 'remove', 'demote') || situation.removes === true,
      {
        fewest: fewestVoters(size, controller),
        withSpares: (controller?.eviction.after ?? null) !== null || (controller?.bootstrapExpect ?? 0) > 0,
        maxBlank: maxBlankNodes(controller),
      },
    ),
    lasts: chaos.lasts ?? chaosDefaults.lasts,
    atLeader: chaos.atLeader ?? chaosDefaults.atLeader,
    armed: chaos.armed ?? chaosDefaults.armed,
    partitions: weightsOf(PARTITION_SHAPES, chaos.partitions ?? DEFAULTS.partitions),
    driftBound: options.clockDriftPpm,
    diskLatency: profile.disk.latency[1],
  };
  const every = chaos.every ?? (chaos.swarm === true ? swarmEvery(streams, scale, end) : DEFAULTS.every);
  const drawn = end === 0 ? [] : generateChaos(context, kinds, every, situation);
  const faults = chaos.trialsFor === undefined ? drawn : drawn.map(keepMajority);
  if (controller === undefined) return delayActions(faults, start);
  const shared = { ...context, controller, clients: size.clients };
  const opening = { ...shared, end: features.openingLength, earlier: [] };
  const bootstraps = features.names.some((name) => name === 'bootstrap' || name === 'init');
  const trials = { ...shared, end: Math.max(0, stop - trialsFrom), earlier: [] };
  return [
    ...withFeatureActions(features, 'opening', opening),
    ...(chaos.trialsFor === undefined
      ? []
      : [
          ...(bootstraps ? generateBootstrapTrials(opening, streams.stream('draw/trials/bootstrap')) : []),
          ...delayActions(
            generateTrials(trials, start - trialsFrom, streams.stream('draw/trials')),
            trialsFrom,
          ),
        ]),
    ...delayActions(withFeatureActions(features, 'chaos', { ...shared, earlier: faults }), start),
  ];
}

/**
 * Returns the fewest voters that can exist without an operator's action: those that bootstrap the cluster, or
 * that evictions leave.
 */
function fewestVoters({ voters }: ClusterSize, controller: ControllerLayerSettings | undefined): number {
  if (controller === undefined) return voters;
  const { bootstrapExpect, eviction } = controller;
  return Math.min(
    bootstrapExpect > 0 ? bootstrapExpect : voters,
    eviction.after === null ? voters : eviction.minimumVoters,
  );
}

/**
 * Returns how many nodes may be blank at once. `bootstrapExpect` blank nodes would bootstrap a new cluster if
 * they could not reach the others.
 */
function maxBlankNodes(controller: ControllerLayerSettings | undefined): number {
  const expected = controller?.bootstrapExpect ?? 0;
  return expected > 0 ? expected - 1 : Infinity;
}

/**
 * Drops the loss of a voter's disk at run time if it would destroy a majority. The budget of lost disks cannot foresee
 * the removals and evictions that trials leave behind.
 */
function keepMajority(action: ScenarioAction): ScenarioAction {
  if (!('fault' in action) || (action.fault.kind !== 'diskWipe' && action.fault.kind !== 'diskCorrupt'))
    return action;
  if (action.fault.node === '@removed') return action;
  return { ...action, after: { state: 'disk-expendable', within: MILLISECOND } };
}
