import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Stream } from '../../../../sim/index.ts';
import type { RaftSettings } from '../../../input/configuration/configuration-schema.ts';
import { exactRange } from '../../../input/configuration/defaults.ts';
import type { SettingFeatureName } from '../../../input/file/scenario-keywords.ts';
import { withSetting } from '../../../input/settings/paths.ts';
import { SETTINGS } from '../../../input/settings/table.ts';
import { pathOf } from '../../../input/settings/values.ts';
import { memberName } from '../../../nodes/raft-cluster/system.ts';
import { CONTESTED_BOOTSTRAP, MANUAL_BOOTSTRAP, FORMATION_FAULTS_END } from './formation.ts';
import { generateEvictions, generatePreferredOutage } from './outages.ts';
import type { Feature, FeatureKeys, NodeCounts, RunOutline } from './feature.ts';

/** A backoff with which blank nodes find each other within the opening of a run. */
const QUICK_RETRY = { min: [SECOND / 2, SECOND], max: [2 * SECOND, 3 * SECOND] } as const;

/** The features that change the configuration of the controllers. */
export const SETTING_FEATURES: Readonly<Record<SettingFeatureName, Feature>> = {
  bootstrap: {
    label: 'bootstrap',
    fits: (nodes) => majorityOf(nodes) <= nodes.voters,
    keys: (nodes, stream) => ({
      cluster: {
        ...(stream.chance(0.6) && { starts: [0, FORMATION_FAULTS_END / 2] }),
        // Only a majority of all nodes guarantees a single cluster.
        config: { discovery: { bootstrapExpect: [majorityOf(nodes), nodes.voters], retry: QUICK_RETRY } },
      },
      discovery: { truth: [0, FORMATION_FAULTS_END] },
    }),
    opening: CONTESTED_BOOTSTRAP,
  },
  init: {
    label: 'init',
    fits: ({ spares }, earlier) => spares > 0 && !earlier.includes('bootstrap'),
    // The blank nodes wait for more peers than are running, so only the operator can bootstrap the cluster.
    keys: ({ voters, spares }) => ({
      cluster: {
        config: { discovery: { bootstrapExpect: exactRange(voters + spares), retry: QUICK_RETRY } },
      },
      discovery: { truth: exactRange(0) },
    }),
    opening: MANUAL_BOOTSTRAP,
  },
  eviction: {
    label: 'eviction',
    // Evicted nodes are wiped, and could then bootstrap a second cluster.
    fits: (_nodes, earlier) => !earlier.includes('bootstrap'),
    keys({ voters }, stream) {
      // One spare joins in most runs. The minimum matters only if an eviction or two would reach it.
      const minVoters = exactRange(Math.max(1, stream.pick([1, voters - 1, voters, voters])));
      return { cluster: { config: { eviction: { after: [4 * SECOND, 10 * SECOND], minVoters } } } };
    },
    actions: generateEvictions,
  },
  preferredLeaders: {
    label: 'preferred leaders',
    keys: () => ({ cluster: { preferredLeaders: [1, 2] } }),
    actions: generatePreferredOutage,
  },
  joinTimeouts: {
    label: 'join timeouts',
    keys: () => ({
      cluster: {
        config: {
          controller: {
            join: {
              timeout: [5 * SECOND, 20 * SECOND],
              stepTimeout: [SECOND, 3 * SECOND],
              bindTimeout: [3 * SECOND, 8 * SECOND],
              reservationTime: [10 * SECOND, 30 * SECOND],
            },
          },
          discovery: { retry: QUICK_RETRY },
        },
      },
    }),
  },
  heartbeats: {
    label: 'heartbeat intervals',
    keys: () => ({
      cluster: {
        config: {
          controller: { heartbeat: { interval: [250 * MILLISECOND, 400 * MILLISECOND] } },
          raft: {
            heartbeatInterval: [150 * MILLISECOND, 450 * MILLISECOND],
            leaderlessEndsAfter: [SECOND, 8 * SECOND],
          },
        },
      },
    }),
  },
  leases: {
    label: 'tight leases',
    keys(_nodes, stream) {
      // A large bound exposes errors in the lease arithmetic that a small one keeps within a few microseconds.
      const clockDriftBound = stream.pick([5_000, 50_000]);
      return {
        ...raft({ leaderLeaseTimeout: [800 * MILLISECOND, 2 * SECOND], clockDriftBound }),
        clocks: { drift: exactRange(clockDriftBound) },
      };
    },
  },
  voteGuard: { label: 'vote guard', keys: () => raft({ voteGuard: 'timeout' }) },
  readIndex: { label: 'read index', keys: () => raft({ reads: 'read-index' }) },
  compaction: {
    label: 'compaction',
    keys: (_nodes, stream) =>
      raft(
        stream.chance(0.45)
          ? { snapshotThreshold: [1, 4], trailingLogs: [0, 2] }
          : { snapshotThreshold: [5, 40], trailingLogs: [0, 10] },
      ),
  },
  smallBatches: {
    label: 'small batches',
    // Rejections shrink only a window of more than 16 appends.
    keys: (_nodes, stream) =>
      raft({ maxAppendEntries: [1, 3], maxInflight: stream.chance(0.75) ? [2, 6] : [24, 64] }),
  },
  slowApply: {
    label: 'slow apply',
    keys: () => raft({ maxApplyBatch: [1, 3], applyDelay: [5 * MILLISECOND, 40 * MILLISECOND] }),
  },
  backPressure: { label: 'back pressure', keys: () => raft({ maxPending: [1, 3] }) },
  fewSessions: {
    label: 'few sessions',
    // Busy clients would keep evicting each other's sessions, and would hardly be served.
    keys: () => ({ ...raft({ maxSessions: [1, 3] }), workload: { rate: [0.2, 0.8] } }),
  },
  documentedWarnings: {
    label: 'documented warnings',
    fits: (_nodes, _earlier, run) => run.duration === undefined && !statesThreshold(run),
  },
  earlyWarnings: {
    label: 'early warnings',
    fits: (_nodes, earlier, run) => !earlier.includes('documentedWarnings') && !statesThreshold(run),
    keys: () =>
      raft({
        warnWhenLeaderlessFor: [10 * SECOND, 12 * SECOND],
        criticalWhenLeaderlessFor: [13 * SECOND, 25 * SECOND],
      }),
  },
  otherSettings: { label: 'other settings', keys: settingsOfRows },
  perNode: {
    label: 'per-node settings',
    keys: ({ voters, spares }, stream) => ({
      cluster: {
        perNode: {
          [memberName(stream.int(0, voters + spares - 1))]: {
            raft: {
              preferredLeader: false,
              snapshotThreshold: [1, 10],
              trailingLogs: [0, 3],
              maxInflight: [2, 6],
              maxPending: [2, 8],
            },
          },
        },
      },
    }),
  },
};

/** Draws the settings whose rows in the table have a share of seeds. */
function settingsOfRows({ voters }: NodeCounts, stream: Stream): FeatureKeys {
  return SETTINGS.reduce<FeatureKeys>((keys, setting) => {
    const { seeds, perNode } = setting;
    if (seeds === undefined || !stream.chance(seeds.share)) return keys;
    const section = perNode === true ? ['perNode', memberName(stream.int(0, voters - 1))] : ['config'];
    return withSetting(keys, ['cluster', ...section, ...pathOf(setting)], seeds.value);
  }, {});
}

function statesThreshold({ scenario }: RunOutline): boolean {
  const { warnWhenLeaderlessFor, criticalWhenLeaderlessFor } = scenario.cluster?.config?.raft ?? {};
  return (warnWhenLeaderlessFor ?? criticalWhenLeaderlessFor) !== undefined;
}

function raft(settings: RaftSettings): FeatureKeys {
  return { cluster: { config: { raft: settings } } };
}

function majorityOf({ voters, spares }: NodeCounts): number {
  return Math.floor((voters + spares) / 2) + 1;
}
