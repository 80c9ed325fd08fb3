import type { MachineTypes, RaftRequest, RaftState } from '../../../core/raft/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { electionTime } from '../process/election-time.ts';

type Transfer = Extract<RaftRequest<MachineTypes>, { kind: 'transfer' }>;

/** How long a follower counts as suspended after it has said so, in milliseconds. It repeats that more often. */
const SUSPENDED_MS = 1_500;

/** The state of a member that {@link Leadership} reads. */
export interface LeadershipPort {
  raft(): RaftState<MachineTypes>;
  now(): Micros;
  isSuspended(): boolean;
}

/** Keeps leadership away from suspended members. */
export class Leadership {
  private readonly port: LeadershipPort;
  /** When each follower has last said that it is suspended. */
  private readonly suspendedAt = new Map<NodeIndex, number>();

  constructor(port: LeadershipPort) {
    this.port = port;
  }

  onSuspended(peer: NodeIndex): void {
    this.suspendedAt.set(peer, performance.now());
  }

  /** Call it when a new process of a peer has connected. */
  onConnected(peer: NodeIndex): void {
    this.suspendedAt.delete(peer);
  }

  /**
   * A suspended member leaves elections to the others. If none of them wins, it may have the longest log, which it can
   * pass on only as the leader. It then serves nothing, and hands over.
   */
  mayCampaign(): boolean {
    const { heardAt, fixed } = this.port.raft();
    return !this.port.isSuspended() || this.port.now() - heardAt > electionTime(fixed.options);
  }

  /**
   * Returns the request for a transfer to a voter, or to any one. A suspended voter would ignore it, and leave the
   * cluster without a leader, so the request then names another voter, or is one that Raft refuses.
   */
  transferTo(wanted: NodeIndex | null): Transfer {
    const { role, configuration, fixed } = this.port.raft();
    const isSuspended = (peer: NodeIndex): boolean =>
      performance.now() - (this.suspendedAt.get(peer) ?? -Infinity) < SUSPENDED_MS;
    const voters = configuration.members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
    const candidates = wanted === null ? voters : [wanted];
    if (role.kind !== 'leader' || !candidates.some(isSuspended))
      return { kind: 'transfer', tag: 0, target: wanted };
    const matchOf = (peer: NodeIndex): number => role.progress[peer]?.match ?? -1;
    const [target = fixed.self] = candidates
      .filter((peer) => !isSuspended(peer))
      .toSorted((a, b) => matchOf(b) - matchOf(a));
    return { kind: 'transfer', tag: 0, target };
  }
}
