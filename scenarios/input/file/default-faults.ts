import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Scenario } from './scenario.ts';
import type { ChaosSettings } from './section-schemas.ts';

/** The number of spares that the preset's joins need. */
export const PRESET_SPARES = 1;

/** The section `chaos` that `preset: default` stands for. Nothing in it changes the settings, the network or the services. */
const DEFAULT_FAULTS = {
  // These exercise the four documented properties in every run, before any other fault.
  episodes: ['joinBlank', 'joinInitialized', 'separateRoles', 'partitionCluster', 'isolateLeader'],
  // The trials and the random faults each get their own time, however long the episodes take.
  trialsFor: [18 * SECOND, 32 * SECOND],
  randomFor: [22 * SECOND, 42 * SECOND],
  features: {
    frequentFaults: 0.65,
    lostDisks: 0.2,
    quorumLoss: 0.15,
    longOutages: 0.3,
    hastyOperators: 0.65,
    lateMessages: 0.5,
    outdatedVoter: 0.5,
    unfitNodes: 0.2,
    faultsByRole: 0.3,
    lateCopies: 0.75,
    everyJoiner: 0.6,
  },
  lasts: [500 * MILLISECOND, 12 * SECOND],
  armed: 0.4,
  absent: 0.3,
  kinds: {
    isolate: 3,
    partition: 2,
    cut: 2,
    flap: 1,
    clog: 2,
    slow: 3,
    lossy: 1,
    duplicate: 1,
    crash: 4,
    pause: 2,
    drift: 1,
    diskSlow: 1,
    diskFull: 1,
    transfer: 2,
    join: 1,
    remove: 2,
    demote: 1,
    promote: 1,
    figure8: 1,
    ambush: 2,
    burst: 1,
  },
} satisfies ChaosSettings;

/** Returns a scenario that states what its `chaos.preset` stands for, if it has one. */
export function withoutPreset(scenario: Scenario): Scenario {
  const { preset, ...chaos } = scenario.chaos ?? {};
  if (preset === undefined) return scenario;
  const { properties = 'all' } = scenario;
  return {
    duration: [70 * SECOND, 110 * SECOND],
    ...(properties === 'all' && { exercise: ['documented'] }),
    ...scenario,
    cluster: { spares: [PRESET_SPARES, PRESET_SPARES], ...scenario.cluster },
    chaos: { ...DEFAULT_FAULTS, ...chaos, features: { ...DEFAULT_FAULTS.features, ...chaos.features } },
  };
}
