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

  /** Returns the request for a transfer to one of some peers that can lead, or null if none can. */
  transferAmong(peers: readonly NodeIndex[]): Transfer | null {
    const target = this.bestOf(this.voters.filter((voter) => peers.includes(voter)));
    return target === undefined ? null : { kind: 'transfer', tag: 0, target };
  }

  /**
   * Returns the request for a transfer to a voter, or to any one. A suspended voter would ignore it, and leave the
   * cluster without a leader, so the request then names another voter, or is one that Raft refuses.
   */
  transferTo(wanted: NodeIndex | null): Transfer {
    const { role, fixed } = this.port.raft();
    const candidates = wanted === null ? this.voters : [wanted];
    if (role.kind !== 'leader' || !candidates.some((peer) => this.isSuspended(peer)))
      return { kind: 'transfer', tag: 0, target: wanted };
    return { kind: 'transfer', tag: 0, target: this.bestOf(candidates) ?? fixed.self };
  }

  private get voters(): readonly NodeIndex[] {
    const { members } = this.port.raft().configuration;
    return members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
  }

  private isSuspended(peer: NodeIndex): boolean {
    return performance.now() - (this.suspendedAt.get(peer) ?? -Infinity) < SUSPENDED_MS;
  }

  /** Returns the candidate with the longest log among those that are not suspended. */
  private bestOf(candidates: readonly NodeIndex[]): NodeIndex | undefined {
    const { role } = this.port.raft();
    const matchOf = (peer: NodeIndex): number =>
      role.kind === 'leader' ? (role.progress[peer]?.match ?? -1) : -1;
    return candidates
      .filter((peer) => !this.isSuspended(peer))
      .toSorted((a, b) => matchOf(b) - matchOf(a))[0];
  }
}
