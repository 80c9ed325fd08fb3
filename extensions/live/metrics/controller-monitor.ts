import { isLeader } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { RefusalReason } from '../listeners/refusal-log.ts';

/** Status of a controller or member after its last step. */
export interface NodeStatus {
  readonly term: number;
  readonly isLeader: boolean;
  /** Whether it is the leader, or in contact with one. */
  readonly hasLeader: boolean;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** Number of entries in the log. */
  readonly logEntries: number;
  readonly voters: number;
  /** Number of non-voting members, including those that are catching up. */
  readonly learners: number;
  /** Number of connected peers. */
  readonly peers: number;
  /** Seconds until its certificate or that of its CA expires; negative afterwards. */
  readonly certificateSecondsLeft: number;
}

/** The name of a controller, and the release of Lockstep that it runs, or null if it does not say. */
export interface NodeRelease {
  readonly id: string;
  readonly release: string | null;
}

/**
 * Collects a controller's metrics, and formats them for the HTTP metrics endpoint. Durations are in seconds.
 */
export interface ControllerMonitor {
  /** Registers the function that returns the controller's current status, or null before it has started. */
  watch(status: () => NodeStatus | null): void;
  /** Registers the function that returns the releases of the controller and of its connected peers. */
  watchReleases(releases: () => readonly NodeRelease[]): void;
  /** Counts a refused connection. `listener` is the section of the controller's file that describes the port. */
  onRefusal(listener: 'ctrl' | 'web', reason: RefusalReason): void;
  /** Records how long it took to write and sync the state. */
  onSave(seconds: number): void;
  onResponse(method: string, status: number, seconds: number): void;
  report(): Promise<{ readonly type: string; readonly text: string }>;
}

/**
 * Computes a node's status from its Raft state. `heard` lists the peers from which data has arrived recently.
 */
export function statusOf(
  raft: RaftState<MachineTypes>,
  heard: readonly NodeIndex[],
  certificateSecondsLeft: number,
): NodeStatus {
  const { members } = raft.configuration;
  const learners = members.filter(({ suffrage }) => suffrage !== 'voter').length;
  return {
    term: raft.durable.term,
    isLeader: isLeader(raft),
    hasLeader: isLeader(raft) || heard.includes(raft.leader),
    commitIndex: raft.commit,
    appliedIndex: raft.replica.applied,
    logEntries: raft.durable.log.length,
    voters: members.length - learners,
    learners,
    peers: heard.length,
    certificateSecondsLeft,
  };
}
