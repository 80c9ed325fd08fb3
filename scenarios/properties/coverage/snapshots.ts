import { asImage } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, Image } from '../cluster.ts';
import { lastIndexOf, termOf } from '../tracking/log-reading.ts';
import { sometimes } from '../declaration.ts';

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
    monitor: (_view, report) => ({
      onDurable(_node, before, after) {
        if (before !== undefined && isInConflict(asImage(before), asImage(after)))
          report.exercise(IN_CONFLICT.id);
      },
    }),
  };
}

/**
 * Returns whether a new snapshot conflicts with the log before it. A log conflicts if it has a different term at the
 * snapshot's last index, or is shorter and ends with a later term, because terms never decrease along a log.
 * A member's own snapshot never conflicts.
 */
function isInConflict({ log, snapshot: previous }: Image, { snapshot }: Image): boolean {
  const index = Math.min(snapshot.index, lastIndexOf(log));
  // Compacted entries were committed, so they cannot conflict.
  if (snapshot === previous || index <= log.baseIndex) return false;
  const term = termOf(log, index);
  return index === snapshot.index ? term !== snapshot.term : term > snapshot.term;
}
