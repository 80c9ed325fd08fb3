import type { ControllerState } from '../../../core/controller/index.ts';
import type { Payload, Reporter, View } from '../cluster.ts';

/**
 * A sync request that must be sent in the event in which a controller's view began to differ from the agreed
 * record.
 */
interface ExpectedRequest {
  readonly node: number;
  readonly about: number;
  readonly leader: number;
  readonly event: number;
}

/**
 * Checks active-sync: as soon as a controller's view of a peer differs from the agreed record, it sends a
 * sync request to the leader that it knows.
 */
export class ActiveSync {
  private readonly view: View;
  private readonly report: Reporter;
  private expectedRequests: ExpectedRequest[] = [];
  /**
   * By observer and peer: the leader to which the observer has sent a sync request since its view of the peer
   * began to differ from the replicated record, or -1.
   */
  private readonly requestedFrom: number[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Forgets the requests of a node that has started or stopped. */
  reset(node: number): void {
    for (let about = 0; about < this.view.nodeCount; about += 1)
      this.requestedFrom[this.indexOf(node, about)] = -1;
    this.expectedRequests = this.expectedRequests.filter((each) => each.node !== node);
  }

  /** Records the sync requests that a controller must send after a step. */
  onStep(node: number, now: ControllerState): void {
    this.checkOverdue();
    const { raft, status } = now;
    for (let about = 0; about < status.peers.length; about += 1) {
      const peer = status.peers[about];
      const at = this.indexOf(node, about);
      const record = raft.replica.machine.status[about];
      const agreed = record?.incarnation === peer?.incarnation && record?.online === true;
      if (peer === undefined || peer.online === agreed) {
        this.requestedFrom[at] = -1;
        continue;
      }
      // A peer that has never been heard from is not yet evidence of a difference.
      if (peer.provenAt < 0 || raft.leader < 0 || raft.leader === node || status.view !== null) continue;
      if (this.requestedFrom[at] === raft.leader) continue;
      this.requestedFrom[at] = raft.leader;
      this.expectedRequests.push({ node, about, leader: raft.leader, event: this.view.events });
    }
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (payload.kind !== 'sync-request') return;
    this.checkOverdue();
    for (const about of payload.nodes) this.requestedFrom[this.indexOf(from, about)] = to;
    if (this.expectedRequests.length === 0) return;
    const kept = this.expectedRequests.filter(
      ({ node, about, leader }) => node !== from || leader !== to || !payload.nodes.includes(about),
    );
    this.report.exercise('active-sync', this.expectedRequests.length - kept.length);
    this.expectedRequests = kept;
  }

  /** Reports a violation if a request that was due in an earlier event has not been sent. */
  checkOverdue(): void {
    const [first] = this.expectedRequests;
    if (first === undefined || first.event === this.view.events) return;
    this.expectedRequests = [];
    const { view } = this;
    this.report.violate('active-sync', {
      node: first.node,
      others: [first.about, first.leader],
      message: `${view.name(first.node)} sees ${view.name(first.about)} differently from the agreed record and does not ask the leader to compare.`,
      expected: `a sync request to ${view.name(first.leader)} at once`,
      seen: 'none',
      evidence: [first.event],
    });
  }

  private indexOf(node: number, about: number): number {
    return node * this.view.nodeCount + about;
  }
}
