import { leaseUntil } from '../../../core/raft/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, MemberState, Reporter, View } from '../cluster.ts';
import { sometimes } from './coverage.ts';
import { canExchange } from '../availability/conditions.ts';
import { isMajority } from '../availability/majority.ts';

const ISOLATED = sometimes(
  'isolated-leader-asked',
  'A client reaches a leader that cannot reach a majority of the voters.',
  ['C3', 'S3.3'],
);
const NEARLY_OVER = sometimes(
  'lease-nearly-over',
  'A leader serves a read by its lease in the last tenth of that lease.',
  ['S3.3'],
);

/**
 * Returns the family of coverage properties for leaders that are isolated or near the end of their leases.
 */
export function leaseCoverage(): ClusterFamily {
  return {
    name: 'leases-seen',
    properties: [ISOLATED, NEARLY_OVER],
    monitor: (view, report) => new LeaseEdgeCoverage(view, report),
  };
}

/**
 * Counts the requests that reach an isolated leader, and the reads that are served near the end of a lease.
 */
class LeaseEdgeCoverage implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  /** The id of the last read that arrived. `event` is the number of the event in which it did. */
  private read = -1;
  private event = -1;
  /**
   * The leader for which `isolated` was last computed, or -1. It is part of the key under which that result
   * is cached.
   */
  private cachedLeader = -1;
  private configuration: MemberState['configuration'] | null = null;
  private version = -1;
  private isolated = false;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request'], origin: number): void {
    const { kind } = body;
    if (kind !== 'read' && kind !== 'command' && kind !== 'open-session') return;
    if (kind === 'read') {
      this.read = id;
      this.event = this.view.events;
    }
    if (origin < 0) return;
    const state = asMember(this.view.state(node));
    if (state?.role.kind === 'leader' && this.isIsolated(node, state)) this.report.exercise(ISOLATED.id);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (id !== this.read || body.kind !== 'answer' || this.event !== this.view.events) return;
    const state = asMember(this.view.state(node));
    if (state === undefined) return;
    const left = leaseUntil(state) - this.view.localClock(node);
    if (left > 0 && left * 10 <= state.fixed.lease) this.report.exercise(NEARLY_OVER.id);
  }

  /**
   * Returns whether a leader is cut off from a majority. The result is cached until the conditions or the
   * configuration change.
   */
  private isIsolated(node: number, { configuration }: MemberState): boolean {
    const { view } = this;
    if (
      this.cachedLeader !== node ||
      this.configuration !== configuration ||
      this.version !== view.conditionVersion
    ) {
      this.cachedLeader = node;
      this.configuration = configuration;
      this.version = view.conditionVersion;
      this.isolated = !isMajority(view, configuration.members, (id) => canExchange(view, node, id));
    }
    return this.isolated;
  }
}
