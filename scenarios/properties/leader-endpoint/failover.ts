import { asBalancer } from '../../nodes/raft-cluster/types.ts';
import type { Micros } from '../../../sim/index.ts';
import type { MemberState, Reporter, View } from '../cluster.ts';
import { isServerUp } from './balancer-routing.ts';

/**
 * Measures failovers: from the last moment at which the old leader could commit until the next leader's first
 * commit (`failoverMs`), and until the balancer would send clients to that leader (`loadBalancerFailoverMs`),
 * and to no other server (`balancerSwitchMs`).
 *
 * The old leader could last commit at its last quorum contact. If it stopped or stepped down within a
 * heartbeat interval after that, it could commit until that moment.
 */
export class FailoverTimer {
  private readonly view: View;
  private readonly report: Reporter;
  /** The balancer's node, or -1 if there is none. */
  private readonly balancer: number;
  /** The heartbeat interval: the time after a quorum contact in which the next one is not overdue. */
  private readonly heartbeat: Micros;
  /** The cluster that has had the first leader, or -1 before that. The leaders of others are not its successors. */
  private cluster = -1;
  /** The last leader that has committed in its term, or -1 before the first. */
  private leader = -1;
  private term = -1;
  private quorumSentAt: Micros = -1;
  /** The last true time at which that leader is known to have been able to commit. */
  private ableAt: Micros = 0;
  private isLeading = false;
  /**
   * The true time since which the balancer has had no committing leader marked up, or -1 while it has one.
   */
  private unroutedSince: Micros = -1;
  /** Likewise, until that leader is the only server that is marked up. */
  private unswitchedSince: Micros = -1;

  constructor(view: View, report: Reporter, balancer: number, heartbeat: Micros) {
    this.view = view;
    this.report = report;
    this.balancer = balancer;
    this.heartbeat = heartbeat;
  }

  /** Tracks the current leader and its quorum contact after a member's step. */
  onStep(node: number, { role, durable: { term }, commit }: MemberState, cluster = 0): void {
    if (role.kind !== 'leader') {
      if (node === this.leader) this.onLeaderEnd(node);
      return;
    }
    if (this.cluster < 0) this.cluster = cluster;
    if (cluster !== this.cluster) return;
    if (node !== this.leader || term !== this.term) {
      if (term <= this.term || commit < role.firstIndex) return;
      this.onFirstCommit(node, term);
    }
    if (role.quorumSentAt <= this.quorumSentAt) return;
    this.quorumSentAt = role.quorumSentAt;
    this.ableAt = this.view.now;
  }

  /** Records that a node has stopped or no longer leads. */
  onLeaderEnd(node: number): void {
    if (node !== this.leader || !this.isLeading) return;
    this.isLeading = false;
    const { now } = this.view;
    if (now - this.ableAt <= this.heartbeat) this.ableAt = now;
  }

  /** Measures the balancer's failover times if it has now marked the new leader up, or the others down. */
  checkBalancer(): void {
    if (this.unswitchedSince < 0 || this.balancer < 0 || !this.isLeading) return;
    const state = asBalancer(this.view.state(this.balancer));
    if (state === undefined || !isServerUp(state, this.leader)) return;
    this.endFailover();
    const { servers, settings } = state.fixed;
    if (settings.check === 'tcp') this.unswitchedSince = -1;
    else if (servers.every((server) => server === this.leader || !isServerUp(state, server)))
      this.endSwitch();
  }

  /** Records the failovers that the end of the run cuts short, with their times so far. */
  end(): void {
    const hasNoLeader = this.leader >= 0 && (!this.isLeading || this.view.isPaused(this.leader));
    const measureOpen = (name: string, since: Micros): void => {
      const from = since < 0 && hasNoLeader ? this.ableAt : since;
      if (from >= 0) this.report.measureOpen?.(name, Math.round((this.view.now - from) / 1000));
    };
    measureOpen('failoverMs', -1);
    if (this.balancer < 0) return;
    measureOpen('loadBalancerFailoverMs', this.unroutedSince);
    measureOpen('balancerSwitchMs', this.unswitchedSince);
  }

  private endFailover(): void {
    this.measureSince('loadBalancerFailoverMs', this.unroutedSince);
    this.unroutedSince = -1;
  }

  private endSwitch(): void {
    this.measureSince('balancerSwitchMs', this.unswitchedSince);
    this.unswitchedSince = -1;
  }

  private measureSince(name: string, since: Micros): void {
    if (since >= 0) this.report.measure(name, Math.round((this.view.now - since) / 1000));
  }

  /** Measures the failover time when a new leader first commits in its term. */
  private onFirstCommit(node: number, term: number): void {
    const { now } = this.view;
    if (this.leader >= 0) {
      this.report.measure('failoverMs', Math.round((now - this.ableAt) / 1000));
      if (this.unroutedSince < 0) this.unroutedSince = this.ableAt;
      if (this.unswitchedSince < 0) this.unswitchedSince = this.ableAt;
    }
    this.leader = node;
    this.term = term;
    this.isLeading = true;
    this.quorumSentAt = -1;
    this.ableAt = now;
    this.checkBalancer();
  }
}
