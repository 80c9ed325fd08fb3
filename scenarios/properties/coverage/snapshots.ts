import { asImage } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter } from '../cluster.ts';
import { lastIndexOf, termOf } from '../tracking/log-reading.ts';
import { sometimes } from './coverage.ts';

const IN_CONFLICT = sometimes(
  'snapshot-in-conflict',
  'A member installs a snapshot that replaces conflicting entries of its log.',
  ['S0.7'],
);

/** Returns the family with the coverage property for snapshots that replace conflicting entries. */
export function snapshotCoverage(): ClusterFamily {
  return {
    name: 'snapshots-seen',
    properties: [IN_CONFLICT],
    monitor: (_view, report) => new SnapshotCoverage(report),
  };
}

/**
 * Counts installed snapshots that conflict with the log. A log conflicts if it has a different term at the
 * snapshot's last index, or is shorter and ends with a later term, because terms never decrease along a log.
 * A member's own snapshot never conflicts.
 */
class SnapshotCoverage implements ClusterMonitor {
  private readonly report: Reporter;

  constructor(report: Reporter) {
    this.report = report;
  }

  onDurable(
    _node: number,
    before: ClusterTypes['Durable'] | undefined,
    after: ClusterTypes['Durable'],
  ): void {
    const was = asImage(before);
    const { snapshot } = asImage(after);
    if (was === undefined || was.snapshot === snapshot || was.log.length === 0) return;
    const { log } = was;
    const index = Math.min(snapshot.index, lastIndexOf(log));
    // Compacted entries were committed, so they cannot conflict.
    if (index <= log.baseIndex) return;
    const term = termOf(log, index);
    if (index === snapshot.index ? term !== snapshot.term : term > snapshot.term) {
      this.report.exercise(IN_CONFLICT.id);
    }
  }
}
