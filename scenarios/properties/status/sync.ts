import type { ControllerState } from '../../../core/controller/index.ts';
import { Checker } from '../checker.ts';
import type { Payload } from '../cluster.ts';

/**
 * Checks active-sync: in the event in which a controller's view of a peer begins to differ from the agreed record, it sends a
 * sync request to the leader that it knows. A leader is exempt, and so is a peer that has never been heard from.
 */
export class ActiveSync extends Checker {
  readonly sendsOf = ['sync-request'];
  /** The requests that must be sent, each with the number of the event in which it is due. */
  private due: { node: number; about: number; leader: number; event: number }[] = [];
  /** By observer and peer: the leader that the observer has asked since its view began to differ, or -1. */
  private readonly requestedFrom: number[][] = [];

  onStop(node: number): void {
    this.requestedFrom[node] = [];
    this.due = this.due.filter((each) => each.node !== node);
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (payload.kind !== 'sync-request') return;
    this.checkOverdue();
    for (const about of payload.nodes) (this.requestedFrom[from] ??= [])[about] = to;
    if (this.due.length === 0) return;
    const kept = this.due.filter(
      ({ node, about, leader }) => node !== from || leader !== to || !payload.nodes.includes(about),
    );
    this.report.exercise('active-sync', this.due.length - kept.length);
    this.due = kept;
  }

  /** Records the sync requests that a controller must send after a step. */
  compare(node: number, { raft: { leader, replica }, status }: ControllerState): void {
    const requestedFrom = (this.requestedFrom[node] ??= []);
    const mustAsk = leader >= 0 && leader !== node && status.view === null;
    for (const [about, peer] of status.peers.entries()) {
      const record = replica.machine.status[about];
      const agreed = record?.incarnation === peer?.incarnation && record?.online === true;
      if (peer === undefined || peer.online === agreed) requestedFrom[about] = -1;
      else if (mustAsk && peer.provenAt >= 0 && requestedFrom[about] !== leader) {
        requestedFrom[about] = leader;
        this.due.push({ node, about, leader, event: this.view.events });
      }
    }
  }

  /** Reports a violation if a request that was due in an earlier event has not been sent. */
  checkOverdue(): void {
    const [first] = this.due;
    if (first === undefined || first.event === this.view.events) return;
    this.due = [];
    const { node, about, leader, event } = first;
    const deed = `sees ${this.name(about)} differently from the agreed record and does not ask the leader to compare`;
    const expected = `a sync request to ${this.name(leader)} at once`;
    this.blame('active-sync', node, deed, {
      others: [about, leader],
      expected,
      seen: 'none',
      evidence: [event],
    });
  }
}
