import { isMembershipPayload } from '../../nodes/raft-cluster/membership-kinds.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import { sometimes } from './coverage.ts';

const RACED = sometimes(
  'changes-raced',
  'A request for a membership change reaches a leader whose last change is not committed yet.',
  ['S0.3'],
);
const RIVALS = sometimes(
  'configurations-raced',
  'Two leaders, one of them already superseded, each have an uncommitted configuration of their own.',
  ['S0.3'],
);

/** Returns the family of coverage properties for concurrent membership changes. */
export function changeCoverage(): ClusterFamily {
  return {
    name: 'changes-seen',
    properties: [RACED, RIVALS],
    monitor: (view, report) => new ChangeCoverage(view, report),
  };
}

/** Counts membership changes that overlap with an uncommitted one. */
class ChangeCoverage implements ClusterMonitor {
  /**
   * The kinds of message whose deliveries this monitor observes: the requests for membership changes that a
   * controller forwards to the leader.
   */
  readonly deliversOf = ['operate-ask', 'join-ask'];
  private readonly view: View;
  private readonly report: Reporter;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onRequest(node: number, _id: number, body: ClusterTypes['Request']): void {
    const { kind } = body;
    if (kind === 'change' || kind === 'join') this.onChangeRequest(node);
    else if (kind === 'operate' && body.wish.verb !== 'transfer-leadership') this.onChangeRequest(node);
  }

  onDeliver(_from: number, to: number, payload: Payload): void {
    if (!isMembershipPayload(payload)) return;
    const isTransfer = payload.kind === 'operate-ask' && payload.wish.verb === 'transfer-leadership';
    if (!isTransfer) this.onChangeRequest(to);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'configuration' || note.committed) return;
    if (asMember(this.view.state(node))?.role.kind !== 'leader') return;
    for (let other = 0; other < this.view.nodeCount; other += 1) {
      if (other !== node && this.view.isMember(other) && this.hasOpenChange(other)) {
        this.report.exercise(RIVALS.id);
        return;
      }
    }
  }

  private onChangeRequest(node: number): void {
    if (this.hasOpenChange(node)) this.report.exercise(RACED.id);
  }

  /** Returns whether a node leads and has an uncommitted configuration. */
  private hasOpenChange(node: number): boolean {
    const state = asMember(this.view.state(node));
    return state?.role.kind === 'leader' && state.configuration.index > state.commit;
  }
}
