import { isLeader } from '../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';

/** How a controller or a member is, as of its last step. */
export interface NodeStatus {
  readonly term: number;
  readonly isLeader: boolean;
  /** Whether it leads, or hears the leader. */
  readonly hasLeader: boolean;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** Entries of the log that are kept. */
  readonly logEntries: number;
  readonly voters: number;
  /** Members without a vote, those included that get one when they have caught up. */
  readonly learners: number;
  /** Other nodes that it is connected with. */
  readonly peers: number;
  /** Seconds until its certificate, or the authority of that, expires; negative after that. */
  readonly certificateSecondsLeft: number;
}

/** Is told how a controller fares, and says it when asked over HTTP. Times are in seconds. */
export interface ControllerMonitor {
  /** `status`: null before the start. */
  watch(status: () => NodeStatus | null): void;
  /** The state was written and synced. */
  saved(seconds: number): void;
  answered(method: string, status: number, seconds: number): void;
  report(): Promise<{ readonly type: string; readonly text: string }>;
}

/** `heard`: the peers from which something has arrived lately. */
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
