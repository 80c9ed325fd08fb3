import type { BalancerSettings } from '../../nodes/balancer/balancer-settings.ts';
import type { BalancerState } from '../../nodes/balancer/balancer-state.ts';
import { longestCheck } from '../../nodes/balancer/check-times.ts';
import type { ConnectRequest } from '../../../core/controller/index.ts';
import type { Reporter, View } from '../cluster.ts';
import { isServerUp } from './balancer-routing.ts';

/** The monitor's record of the health checks of one server. */
interface ServerRecord {
  /** The number (tag) that identifies the pending health check, or 0 if there is none. */
  open: number;
  /** The balancer's local time at which the pending check was sent. */
  sentAt: number;
  /** The number of consecutive passed checks. `failed` is the number of consecutive failed ones. */
  passed: number;
  failed: number;
  up: boolean;
  /** Whether no check has completed yet, in which case a single failure marks the server down. */
  isUnchecked: boolean;
}

/**
 * Checks balancer-counts: it counts every health check and response itself, and compares the result with the
 * balancer's up and down marks.
 */
export class HealthCheckCounter {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly balancer: number;
  private readonly settings: BalancerSettings;
  private readonly records: ServerRecord[] = [];

  constructor(view: View, report: Reporter, balancer: number, settings: BalancerSettings) {
    this.view = view;
    this.report = report;
    this.balancer = balancer;
    this.settings = settings;
    this.reset();
  }

  /** Resets all records when the balancer starts. */
  reset(): void {
    this.records.length = 0;
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      this.records.push({ open: 0, sentAt: 0, passed: 0, failed: 0, up: true, isUnchecked: true });
    }
  }

  /** Records the start of a check of a node. A check that is still pending counts as failed. */
  onCheckSent(node: number, { tag }: ConnectRequest): void {
    const record = this.records[node];
    if (record === undefined) return;
    this.failPending(record);
    record.open = tag;
    record.sentAt = this.view.localClock(this.balancer);
  }

  /** Records a node's response to a check when it is delivered to the balancer. */
  onResponse(node: number, tag: number, passed: boolean): void {
    const record = this.records[node];
    if (record === undefined || record.open !== tag) return;
    record.open = 0;
    count(record, passed);
  }

  /** Checks the balancer's marks after a step. Returns the nodes that the step has marked down. */
  onStep(state: BalancerState): readonly number[] {
    const fallen: number[] = [];
    for (const node of state.fixed.servers) {
      const record = this.records[node];
      const server = state.fixed.servers.indexOf(node);
      if (record === undefined) continue;
      if (record.open !== 0 && state.backends[server]?.check !== record.open) {
        this.checkTimeout(node, record);
        this.failPending(record);
      }
      this.checkMark(node, record, isServerUp(state, node));
      if (record.up && !isServerUp(state, node)) fallen.push(node);
      if (record.up !== isServerUp(state, node)) {
        record.up = !record.up;
        record.passed = 0;
        record.failed = 0;
      }
    }
    return fallen;
  }

  private checkMark(node: number, record: ServerRecord, isNowUp: boolean): void {
    const { fall, rise } = this.settings;
    const { up, passed, failed, isUnchecked } = record;
    const due = up ? failed < (isUnchecked ? 1 : fall) : passed >= rise;
    if (passed + failed > 0) record.isUnchecked = false;
    if (due === isNowUp) {
      if (up !== isNowUp) this.report.exercise('balancer-counts');
      return;
    }
    const { view, balancer } = this;
    this.report.violate('balancer-counts', {
      node: balancer,
      others: [node],
      message: `${view.name(balancer)} counts the checks of ${view.name(node)} wrongly (rise ${rise}, fall ${fall}).`,
      expected: due ? 'up' : 'down',
      seen: `${isNowUp ? 'up' : 'down'} after ${passed} passed, ${failed} failed in a row`,
    });
  }

  /** Checks that a check that ends without a response has not exceeded its timeout. */
  private checkTimeout(node: number, { sentAt }: ServerRecord): void {
    const { view, balancer } = this;
    const waited = view.localClock(balancer) - sentAt;
    const longest = longestCheck(this.settings);
    if (waited <= longest + 1) return;
    this.report.violate('balancer-counts', {
      node: balancer,
      others: [node],
      message: `${view.name(balancer)} waits too long for ${view.name(node)} to respond to a check.`,
      expected: `failed after ${longest} µs`,
      seen: `open after ${waited} µs`,
    });
  }

  private failPending(record: ServerRecord): void {
    if (record.open !== 0) count(record, false);
    record.open = 0;
  }
}

function count(record: ServerRecord, passed: boolean): void {
  record.passed = passed ? record.passed + 1 : 0;
  record.failed = passed ? 0 : record.failed + 1;
}
