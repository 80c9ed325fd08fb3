import type { MembershipMessage } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';
import type { JoinAudit } from './join-progress.ts';

type Finding = Extract<MembershipMessage, { kind: 'join-finding' }>;

/** A node's responses to the network check of one join. */
interface Responses {
  readonly join: number;
  /**
   * Whether the joining node's API was up when it sent at least one of its responses to the network check.
   */
  readonly apiUp: boolean;
}

/**
 * The part of join-rejects-unreachable that concerns the API. It takes the outages from the plan's requests and not from the
 * nodes' responses, so it also notices a node that misreports its API.
 */
export class ApiOutages {
  private readonly view: View;
  private readonly report: Reporter;
  /** By node: the local time at which its outage ends. */
  private readonly downUntil: (Micros | undefined)[] = [];
  /** By `leader/target`: the responses during the latest join. */
  private readonly responses = new Map<string, Responses>();

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Records that a node's API goes down for `duration` of its local time. */
  onOutage(node: number, duration: Micros): void {
    this.downUntil[node] = Math.max(this.downUntil[node] ?? 0, this.view.localClock(node) + duration);
  }

  /** Ends the outage of a node whose process stops. */
  onStop(node: number): void {
    this.downUntil[node] = undefined;
  }

  /** Records whether a node's API is up as the node responds to a leader's network check. */
  onResponseSent(target: number, leader: number, { join, finding }: Finding): void {
    if (finding.layer !== 'network') return;
    const key = `${leader}/${target}`;
    const earlier = this.responses.get(key);
    if (earlier !== undefined && earlier.join > join) return;
    const apiUp = this.isUp(target) || (earlier?.join === join && earlier.apiUp);
    this.responses.set(key, { join, apiUp });
  }

  /**
   * Checks the log record in which a leader reports the result of a join step: the network check must not
   * pass for a node whose API was down.
   */
  onAudit(leader: number, { join, node, layer, outcome }: JoinAudit): void {
    if (layer !== 'network' || !this.wasDown(leader, node, join)) return;
    this.report.exercise('join-rejects-unreachable');
    if (outcome !== 'passed') return;
    this.report.violate('join-rejects-unreachable', {
      node: leader,
      others: node === leader ? [] : [node],
      message: `${this.view.name(leader)} passes the network check of ${this.view.name(node)}, whose API is down.`,
      expected: 'UNREACHABLE',
      seen: 'the network check passed',
    });
  }

  private wasDown(leader: number, target: number, join: number): boolean {
    // A leader that is asked to join itself sends no message.
    if (target === leader) return !this.isUp(leader);
    const responses = this.responses.get(`${leader}/${target}`);
    return responses?.join === join && !responses.apiUp;
  }

  private isUp(node: number): boolean {
    const until = this.downUntil[node];
    return until === undefined || this.view.localClock(node) >= until;
  }
}
