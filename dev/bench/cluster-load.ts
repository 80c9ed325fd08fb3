import type { RaftOptions } from '../../core/raft/index.ts';
import { raftFamilies } from '../../scenarios/properties/index.ts';
import { raftCluster } from '../../scenarios/nodes/raft-cluster/system.ts';
import { asMember } from '../../scenarios/nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../scenarios/nodes/raft-cluster/types.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../sim/index.ts';
import type { Micros, RunSpec, System, TimedRequest, WorldProfile } from '../../sim/index.ts';
import type { LoadName } from './benchmark-report.ts';

/** A load of proposals on a Raft cluster without faults. */
export interface ClusterLoad {
  readonly nodes: number;
  /** Microseconds between proposals, from the end of the warm-up on; 0 for none. */
  readonly proposeEvery: Micros;
  /** Whether every property is checked after every event. */
  readonly checked: boolean;
  /** The duration of the load, which includes the measured period. */
  readonly duration: Micros;
}

/** The rates of proposals under which clusters are measured. */
export const LOADS: readonly { readonly name: LoadName; readonly proposeEvery: Micros }[] = [
  { name: 'rest', proposeEvery: 0 },
  { name: '1/s', proposeEvery: SECOND },
  { name: '10/s', proposeEvery: SECOND / 10 },
];

/** The virtual duration of one run, similar to that of users' runs. A measurement consists of many runs. */
export const RUN: Micros = 15 * MINUTE;

/** The size of the clusters that are measured under these loads. */
export const LOAD_NODES = 5;

/** The virtual time before measuring starts. By then, a leader has been elected and is stable. */
export const WARM_UP: Micros = 30 * SECOND;

/**
 * The number of keys that the proposals write in rotation. It is small, so that the store adds little to
 * Raft's cost.
 */
export const KEYS = 4;

/** The body of a proposal request in the plan. */
interface Proposal {
  /** The command's number in its session; 0 opens the session. */
  readonly sequence: number;
}

/** The options of the measured members. */
export const RAFT_OPTIONS: RaftOptions = {
  heartbeatInterval: 150 * MILLISECOND,
  // With at most 200 ms of latency and no loss, no follower waits more than 350 ms, so the leader never
  // changes.
  heartbeatTimeout: SECOND,
  electionTimeout: SECOND,
  leaderLeaseTimeout: SECOND,
  clockDriftPpm: 500,
  reads: 'lease',
  maxAppendEntries: 64,
  maxInflight: 16,
  snapshotThreshold: 256,
  trailingLogs: 64,
  maxPending: 256,
  maxSessions: 16,
  maxApplyBatch: 64,
  applyDelay: 0,
};

/** The network, disks and clocks of the measured members. */
export const PROFILE: WorldProfile = {
  network: { latency: [50 * MILLISECOND, 200 * MILLISECOND], loss: 0, duplicate: 0, order: 'any' },
  disk: { latency: [0, 0] },
  clocks: { driftPpm: 0 },
};

/** Returns the specification of a run with the given load. */
export function specOf(load: ClusterLoad, seed: number): RunSpec<ClusterTypes> {
  return {
    seed,
    system: proposingTo(
      raftCluster({
        voters: load.nodes,
        spares: 0,
        clients: 0,
        options: RAFT_OPTIONS,
        client: { attemptTimeout: SECOND, backoff: [SECOND, SECOND], patience: MINUTE, maxQueue: 1 },
      }),
    ),
    profile: PROFILE,
    plan: { faults: [], requests: proposals(load) },
    span: { chaos: load.duration, recovery: 0 },
    families: load.checked ? raftFamilies({ options: RAFT_OPTIONS, profile: PROFILE }) : [],
  };
}

/**
 * Returns the load's requests: one that opens the session during the warm-up, and then evenly spaced
 * proposals.
 */
function proposals(load: ClusterLoad): TimedRequest[] {
  if (load.proposeEvery === 0) return [];
  const requests: TimedRequest[] = [proposal(WARM_UP / 2, 0)];
  let sequence = 1;
  for (let at = WARM_UP; at < load.duration; at += load.proposeEvery) requests.push(proposal(at, sequence++));
  return requests;
}

function proposal(at: Micros, sequence: number): TimedRequest {
  const body: Proposal = { sequence };
  return { at, node: '@leader', body };
}

/** Wraps a cluster so that proposals go directly to the leader, without a client or its network. */
function proposingTo(cluster: System<ClusterTypes>): System<ClusterTypes> {
  let leader: number | undefined;
  return {
    ...cluster,
    translate(node, body, view) {
      const { sequence } = body as Proposal;
      // Cache the leader, so that searching for it is not part of the measurement.
      if (leader === undefined || asMember(view.state(leader))?.role.kind !== 'leader') {
        leader = cluster.resolve(node, view)[0];
      }
      if (leader === undefined) return null;
      if (sequence === 0) return { node: leader, body: { kind: 'open-session', tag: 0 } };
      const session = asMember(view.state(leader))?.replica.sessions[0]?.id;
      if (session === undefined) return null;
      const command = { kind: 'put' as const, key: sequence % KEYS, value: sequence };
      return { node: leader, body: { kind: 'command', tag: sequence, session, sequence, command } };
    },
  };
}
