import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros, Stream } from '../../../../sim/index.ts';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import { FOREIGN, OUTSIDERS } from '../../../nodes/raft-cluster/outsiders.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import type { EnvironmentFeatureName } from '../../../input/file/scenario-keywords.ts';
import { faultDuration } from '../fault-context.ts';
import type { FaultContext } from '../fault-context.ts';
import { generateAmbush, generateFigureEight } from '../fault-sequences.ts';
import { generateJoinTrial } from '../join-trial.ts';
import { drawMultiple } from '../random-values.ts';
import { ABSENT_VOTER } from './absent-voter.ts';
import type { ActionGenerator, Feature, RunOutline } from './feature.ts';
import { generateFaultsByRole } from './faults-by-role.ts';
import { generateJoinsOfEveryKind } from './every-joiner.ts';
import { EARLY_COPIES, generateLateCopies } from './late-copies.ts';
import { generateLateMessages } from './late-messages.ts';
import { mistypedAddress } from './mistyped-address.ts';
import { generateOperatorSessions } from './operator-sessions.ts';
import { generateLongOutage, generateQuorumLoss } from './outages.ts';
import { generateMissedReplacement, OUTDATED_VOTER } from './replacement.ts';
import { STEADY_LATENCY } from './steady-latency.ts';
import { sustainableRate } from './sustainable-rate.ts';
import { generateSecondCluster } from './second-cluster.ts';

/** The features that change what surrounds the controllers: services, clients, operators and faults. */
export const ENVIRONMENT_FEATURES: Readonly<Record<EnvironmentFeatureName, Feature>> = {
  discovery: {
    label: 'discovery services',
    keys: () => ({ discovery: { seeds: 'any', dns: [0, 1], registries: [1, 1], lies: [0, 0.7] } }),
  },
  balancer: {
    label: 'balancer',
    keys: (_nodes, stream) => ({
      balancer: { shutdownSessions: stream.chance(0.5) },
      ...(stream.chance(0.5) && { workload: { through: 'balancer' } }),
    }),
  },
  checkTimeout: {
    label: 'check timeout',
    fits: (_nodes, earlier) => earlier.includes('balancer'),
    keys: () => ({ balancer: { timeout: [500 * MILLISECOND, SECOND] } }),
  },
  drift: { label: 'clock drift', keys: () => ({ clocks: { drift: [0, DEFAULTS.raft.clockDriftPpm] } }) },
  overloadedClients: burstyClients('overloaded clients', [6, 10]),
  busyClients: burstyClients('busy clients', [2, 4]),
  idleClients: {
    label: 'idle clients',
    fits: (_nodes, earlier) => !earlier.some((name) => name.endsWith('Clients') || name === 'fallingLeaders'),
    keys: () => ({ workload: { rate: [0.1, 1], idle: [5 * SECOND, 20 * SECOND] } }),
  },
  frequentFaults: {
    label: 'frequent faults',
    // Only a leader that keeps its lease for a while evicts.
    fits: (_nodes, earlier) => !earlier.includes('eviction'),
    keys: () => ({ chaos: { every: [300 * MILLISECOND, 3 * SECOND] } }),
  },
  lostDisks: {
    label: 'lost disks',
    fits: ({ voters }) => voters >= 3,
    keys: () => ({ chaos: { kinds: { diskWipe: 2, diskCorrupt: 2 } } }),
  },
  fallingLeaders: {
    label: 'falling leaders',
    // A lost leader's log diverges only if clients keep writing to it.
    keys: () => ({ workload: { rate: [3, 5], mix: { put: 4, cas: 2, get: 1 } } }),
    actions: repeatedly(2, (context, at, stream) =>
      stream.chance(0.3)
        ? generateFigureEight(context, at, stream)
        : generateAmbush(context, [], at, stream, { leaders: 0 }),
    ),
  },
  interruptedJoins: { label: 'interrupted joins', actions: repeatedly(0.6, generateInterruptedJoin) },
  quorumLoss: { label: 'quorum loss', actions: generateQuorumLoss },
  longOutages: { label: 'long outages', actions: generateLongOutage },
  missedReplacement: {
    label: 'missed replacement',
    // Wiped nodes could bootstrap a second cluster.
    fits: ({ voters }, earlier) => voters >= 3 && !earlier.includes('bootstrap'),
    actions: generateMissedReplacement,
  },
  secondCluster: { label: 'second cluster', actions: generateSecondCluster },
  hastyOperators: { label: 'hasty operators', actions: generateOperatorSessions },
  lateMessages: { label: 'late messages', actions: generateLateMessages },
  outdatedVoter: {
    label: 'outdated voter',
    // A majority must remain without that voter and the replaced member.
    fits: ({ voters }, _earlier, run) => voters >= 4 && hasRoomForOpening(run),
    opening: OUTDATED_VOTER,
  },
  conflictingLogs: {
    label: 'conflicting logs',
    fits: (_nodes, _earlier, { scenario }) => scenario.acceptance === 'drawn',
  },
  unfitNodes: { label: 'unfit nodes', actions: generateUnfitJoins },
  faultsByRole: { label: 'faults by role', actions: generateFaultsByRole },
  lateCopies: { label: 'late copies', opening: EARLY_COPIES, actions: generateLateCopies },
  steadyLatency: {
    label: 'steady latency',
    fits: (_nodes, earlier) => !earlier.includes('drift'),
    opening: STEADY_LATENCY,
  },
  everyJoiner: { label: 'every joiner', actions: generateJoinsOfEveryKind },
  pacedClients: {
    label: 'paced clients',
    fits: (_nodes, earlier) => !earlier.includes('overloadedClients'),
    replacesKeys: (scenario, earlier) => ({ workload: { rate: sustainableRate(scenario, earlier) } }),
  },
  absentVoter: {
    label: 'absent voter',
    fits: ({ voters }, earlier, run) =>
      voters >= 3 && !earlier.includes('outdatedVoter') && hasRoomForOpening(run),
    opening: ABSENT_VOTER,
  },
};

/** Whether a cluster exists from the start and keeps its members, and an opening leaves a minute for the episodes. */
function hasRoomForOpening({ scenario, duration = Infinity }: RunOutline): boolean {
  const { discovery, eviction } = scenario.cluster?.config ?? {};
  return (
    discovery?.bootstrapExpect === undefined && !Array.isArray(eviction?.after) && duration >= 90 * SECOND
  );
}

/** Returns a feature whose clients together start this many bursts a second. Only one such feature applies to a run. */
function burstyClients(label: string, rate: readonly [number, number]): Feature {
  return {
    label,
    fits: (_nodes, earlier) => !earlier.some((name) => name.endsWith('Clients') || name === 'fewSessions'),
    keys: () => ({ workload: { rate, bursts: 0.3, keys: [1, 3], attemptTimeout: [SECOND, 3 * SECOND] } }),
  };
}

/**
 * Requests the join of each blank outsider, so that a comparison of settings is tested from both sides, and joins with
 * many mistyped addresses, most of which are refused at once.
 */
function generateUnfitJoins({ end, voters }: FaultContext, stream: Stream): readonly ScenarioAction[] {
  const blank = OUTSIDERS.filter((name) => name !== FOREIGN);
  const mistyped = Array.from({ length: 12 }, () => {
    const node = stream.pick(voters);
    return { node, address: mistypedAddress(node, stream) };
  });
  return [...blank.map((node) => ({ node })), ...mistyped].map((request) => ({
    at: stream.int(0, end),
    operator: { kind: 'join', ...request },
  }));
}

/** Generates a join with a fault at one of its steps. Sometimes the node's API comes up later than its Raft port. */
function generateInterruptedJoin(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  return generateJoinTrial(context, at, stream).flatMap((action) => {
    if (!('fault' in action) || action.fault.kind !== 'start' || !stream.chance(0.3)) return [action];
    const outage = { kind: 'apiDown', node: action.fault.node, for: faultDuration(context, stream) } as const;
    return [action, { at: action.at + MILLISECOND, operator: outage }];
  });
}

/** Returns a generator that repeats a sequence throughout the period, on average every `elections` times the duration of an election. */
function repeatedly(elections: number, generate: typeof generateJoinTrial): ActionGenerator {
  return (context, stream) => {
    const pause = (): Micros => drawMultiple(stream, context.scale, 0, 2 * elections);
    const actions: ScenarioAction[] = [];
    for (let at = Math.floor(pause() / 2); at < context.end; at += pause())
      actions.push(...generate(context, at, stream));
    return actions;
  };
}
