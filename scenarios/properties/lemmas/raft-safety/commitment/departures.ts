// Properties: departed-are-left.
import type { RaftOptions } from '../../../../../core/raft/index.ts';
import type { ClusterTypes } from '../../../../nodes/raft-cluster/types.ts';
import type { Input } from '../../../../../sim/index.ts';
import type { MemberState } from '../../../cluster.ts';
import type { SafetyContext } from '../safety-context.ts';

type Leader = Extract<MemberState['role'], { kind: 'leader' }>;

/** A leader's ongoing notification of a removed peer. */
interface Notification {
  /** The index of the configuration that removed the peer. */
  readonly removal: number;
  /** The leader's local time at which the monitor first saw the notification. */
  readonly since: number;
}

/**
 * Checks departed-are-left: a leader notifies a removed peer of its removal, but for at most two election
 * timeouts by its own clock. It must give up eventually, because most removed members are dead.
 */
export class Departures {
  private readonly safety: SafetyContext;
  private readonly timeout: number;
  private readonly nodes: number;
  /** By leader and peer: the peer's removal about which the leader is still notifying it, if any. */
  private readonly notifications: (Notification | undefined)[];

  constructor(safety: SafetyContext, options: RaftOptions) {
    this.safety = safety;
    this.timeout = 2 * options.electionTimeout;
    this.nodes = safety.isMember.length;
    this.notifications = Array.from({ length: this.nodes * this.nodes }, () => undefined);
  }

  /** Checks the heartbeats of a leader that has taken a step and still leads. */
  onStep(node: number, before: Leader, { round, progress }: Leader, input: Input<ClusterTypes> | null): void {
    // A round that a timer starts is a heartbeat; other rounds confirm reads.
    if (round === before.round || input?.kind !== 'timer') return;
    for (let peer = 0; peer < progress.length; peer += 1) {
      const membershipChange = progress[peer]?.membershipChange;
      const pair = node * this.nodes + peer;
      if (membershipChange?.kind === 'leaving')
        this.checkNotification(node, peer, pair, membershipChange.index);
      else this.notifications[pair] = undefined;
    }
  }

  /** Forgets the notifications of a member that no longer leads. */
  onLeadershipLost(node: number): void {
    for (let peer = 0; peer < this.nodes; peer += 1) this.notifications[node * this.nodes + peer] = undefined;
  }

  private checkNotification(node: number, peer: number, pair: number, removal: number): void {
    const clock = this.safety.view.localClock(node);
    const known = this.notifications[pair];
    if (known?.removal !== removal) {
      this.notifications[pair] = { removal, since: clock };
      this.safety.exercised['departed-are-left'].add();
      return;
    }
    const elapsed = clock - known.since;
    if (elapsed <= this.timeout) return;
    this.safety.violate(
      'departed-are-left',
      node,
      `${this.safety.name(node)} still sends heartbeats to ${this.safety.name(peer)}, whose removal at ${removal} was committed long ago.`,
      `an end after ${this.timeout} µs on its own clock`,
      `another heartbeat after ${elapsed} µs`,
      peer,
    );
  }
}
