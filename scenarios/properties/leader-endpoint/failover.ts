import { eventTimeOf } from '../../../sim/index.ts';
import type { EventTime, Micros } from '../../../sim/index.ts';
import { asBalancer, asController, asMember } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { NodeState } from '../cluster.ts';
import { balancerNode } from '../tracking/balancer-of.ts';
import { isServerUp } from './balancer-routing.ts';

const BALANCER_MEASURES = ['loadBalancerFailoverMs', 'balancerSwitchMs'];

/**
 * Measures failovers: from the last moment at which the old leader could commit until the next leader's first
 * commit (`failoverMs`), and until the balancer would send clients to that leader (`loadBalancerFailoverMs`),
 * and to no other server (`balancerSwitchMs`).
 *
 * The old leader could last commit at its last quorum contact. If it stopped or stepped down within a
 * heartbeat interval after that, it could commit until that moment.
 */
export class FailoverTimer extends Checker {
  readonly stepsOf = ['raft', 'contact'];
  private readonly balancer = balancerNode(this.view);
  /** The cluster that has had the first leader, or -1 before that. The leaders of others are not its successors. */
  private cluster = -1;
  /** The last leader that has committed in its term, or -1 before the first. */
  private leader = -1;
  private term = -1;
  private quorumSentAt: Micros = -1;
  /** The last event in which that leader is known to have been able to commit. */
  private able: EventTime = { at: 0 };
  private isLeading = false;
  /** By measure of the balancer that is running: the start of its failover. */
  private readonly open = new Map<string, EventTime>();

  onStep(node: number, _before: unknown, after: NodeState): void {
    const state = asMember(after);
    if (state === undefined) return node === this.balancer ? this.checkBalancer() : undefined;
    const { role, durable, commit } = state;
    if (role.kind !== 'leader') return this.onStop(node);
    const cluster = asController(after)?.cluster ?? 0;
    if (this.cluster < 0) this.cluster = cluster;
    if (cluster !== this.cluster) return;
    if (node !== this.leader || durable.term !== this.term) {
      if (durable.term <= this.term || commit < role.firstIndex) return;
      this.onFirstCommit(node, durable.term);
    }
    if (role.quorumSentAt <= this.quorumSentAt) return;
    this.quorumSentAt = role.quorumSentAt;
    this.able = eventTimeOf(this.view);
  }

  /** The node has stopped, or no longer leads. */
  onStop(node: number): void {
    if (node !== this.leader || !this.isLeading) return;
    this.isLeading = false;
    if (this.view.now - this.able.at <= this.context.options.heartbeatInterval)
      this.able = eventTimeOf(this.view);
  }

  /** Records the failovers that the end of the run cuts short, with their times so far. */
  onEnd(): void {
    const hasNoLeader = this.leader >= 0 && (!this.isLeading || this.view.isPaused(this.leader));
    for (const name of ['failoverMs', ...(this.balancer < 0 ? [] : BALANCER_MEASURES)]) {
      const since = this.open.get(name) ?? (hasNoLeader ? this.able : undefined);
      if (since !== undefined)
        this.report.measureOpen?.(name, Math.round((this.view.now - since.at) / 1000), since);
    }
  }

  private onFirstCommit(node: number, term: number): void {
    if (this.leader >= 0) {
      this.measureSince('failoverMs', this.able);
      for (const name of BALANCER_MEASURES) this.open.getOrInsert(name, this.able);
    }
    this.leader = node;
    this.term = term;
    this.isLeading = true;
    this.quorumSentAt = -1;
    this.able = eventTimeOf(this.view);
    if (this.balancer >= 0) this.checkBalancer();
  }

  /** Ends the balancer's failovers if it has now marked the new leader up, or the others down. */
  private checkBalancer(): void {
    const state = asBalancer(this.view.state(this.balancer));
    if (this.open.size === 0 || !this.isLeading || state === undefined || !isServerUp(state, this.leader))
      return;
    this.end('loadBalancerFailoverMs');
    const { servers, settings } = state.fixed;
    if (settings.check === 'tcp') this.open.clear();
    else if (servers.every((server) => server === this.leader || !isServerUp(state, server)))
      this.end('balancerSwitchMs');
  }

  private end(name: string): void {
    const since = this.open.get(name);
    if (since !== undefined) this.measureSince(name, since);
    this.open.delete(name);
  }
}
