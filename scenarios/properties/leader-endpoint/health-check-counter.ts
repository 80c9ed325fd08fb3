import { missing } from '../../../sim/primitives/values/missing.ts';
import { longestCheck } from '../../nodes/balancer/check-times.ts';
import { handshakeAfter, handshakeIn } from '../../nodes/balancer/handshakes.ts';
import { asBalancer } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { NodeState, Payload } from '../cluster.ts';
import { balancerNode } from '../tracking/balancer-of.ts';
import { isServerUp } from './balancer-routing.ts';

/** The monitor's record of the health checks of one server. */
class ServerRecord {
  /** The tag of the pending check, or 0 if there is none, and the balancer's local time at which it was sent. */
  open = 0;
  sentAt = 0;
  /** The numbers of consecutive passed and failed checks. */
  passed = 0;
  failed = 0;
  up = true;
  /** Whether no check has completed yet, in which case a single failure marks the server down. */
  isUnchecked = true;

  /** Ends the pending check, if there is one. */
  close(hasPassed: boolean): void {
    if (this.open === 0) return;
    this.open = 0;
    this.passed = hasPassed ? this.passed + 1 : 0;
    this.failed = hasPassed ? 0 : this.failed + 1;
  }
}

/**
 * Checks balancer-counts: the balancer marks a server up after exactly `rise` passed checks in a row, and down after
 * exactly `fall` failed ones or a failed first one. A check without a response fails within its timeout. No fault
 * exempts it, but a restart of the balancer begins a new count.
 */
export class HealthCheckCounter extends Checker {
  private readonly settings = this.context.balancer ?? missing('balancer');
  readonly sendsOf = ['connect'];
  readonly deliversOf = [this.settings.check === 'tcp' ? 'connected' : 'http-response', 'connection-refused'];
  private readonly balancer = balancerNode(this.view);
  private readonly records = new Map<number, ServerRecord>();

  onStart(node: number): void {
    if (node === this.balancer) this.records.clear();
  }

  /** A check that is still pending when the next one begins counts as failed. */
  onSend(from: number, node: number, payload: Payload): void {
    if (from !== this.balancer || payload.kind !== 'connect' || payload.tls === true) return;
    if (asBalancer(this.view.state(from))?.connections.some(({ tag }) => tag === payload.tag) === true)
      return;
    const record = this.of(node);
    record.close(false);
    record.open = payload.tag;
    record.sentAt = this.view.localClock(from);
  }

  onDeliver(node: number, to: number, payload: Payload): void {
    if (to !== this.balancer || !('tag' in payload) || payload.tag !== this.of(node).open) return;
    if (payload.kind === 'connection-refused') this.of(node).close(false);
    else if (payload.kind === 'http-response') this.of(node).close(payload.status === 200);
    else if (payload.kind === 'connected' && this.settings.check === 'tcp')
      if (handshakeAfter(handshakeIn(payload), this.settings, 'check') === null) this.of(node).close(true);
  }

  onStep(stepped: number, _before: unknown, after: NodeState): void {
    const state = stepped === this.balancer ? asBalancer(after) : undefined;
    if (state === undefined) return;
    for (const [server, node] of state.fixed.servers.entries()) {
      const record = this.of(node);
      if (record.open !== 0 && state.backends[server]?.check !== record.open) this.checkTimeout(node, record);
      this.checkMark(node, record, isServerUp(state, node));
    }
  }

  private checkMark(node: number, record: ServerRecord, isUp: boolean): void {
    const { fall, rise } = this.settings;
    const { up, passed, failed, isUnchecked } = record;
    const due = up ? failed < (isUnchecked ? 1 : fall) : passed >= rise;
    if (passed + failed > 0) record.isUnchecked = false;
    if (up !== isUp) Object.assign(record, { up: isUp, passed: 0, failed: 0 });
    if (up !== isUp) this.report.exercise('balancer-counts');
    if (due === isUp) return;
    const deed = `counts the checks of ${this.name(node)} wrongly (rise ${rise}, fall ${fall})`;
    const seen = `${isUp ? 'up' : 'down'} after ${passed} passed, ${failed} failed in a row`;
    this.blame('balancer-counts', this.balancer, deed, {
      others: [node],
      expected: due ? 'up' : 'down',
      seen,
    });
  }

  /** Ends a check that has had no response, which must not have exceeded its timeout. */
  private checkTimeout(node: number, record: ServerRecord): void {
    record.close(false);
    const [waited, longest] = [
      this.view.localClock(this.balancer) - record.sentAt,
      longestCheck(this.settings),
    ];
    if (waited <= longest + 1) return;
    const deed = `waits too long for ${this.name(node)} to respond to a check`;
    const detail = {
      others: [node],
      expected: `failed after ${longest} µs`,
      seen: `open after ${waited} µs`,
    };
    this.blame('balancer-counts', this.balancer, deed, detail);
  }

  private of(node: number): ServerRecord {
    return this.records.getOrInsertComputed(node, () => new ServerRecord());
  }
}
