import { leaseUntil } from '../../../core/raft/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../cluster.ts';
import { sometimes } from '../declaration.ts';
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

/** Returns the family of coverage properties for leaders that are isolated or near the end of their leases. */
export function leaseCoverage(): ClusterFamily {
  return { name: 'leases-seen', properties: [ISOLATED, NEARLY_OVER], monitor: watchRequests };
}

function watchRequests(view: View, report: Reporter): ClusterMonitor {
  /** The last read, and the number of the event in which it has arrived. */
  let read = { id: -1, event: -1 };
  return {
    onRequest(node, id, { kind }, origin) {
      if (kind === 'read') read = { id, event: view.events };
      if (origin < 0 || (kind !== 'read' && kind !== 'command' && kind !== 'open-session')) return;
      const state = asMember(view.state(node));
      if (state?.role.kind !== 'leader') return;
      if (!isMajority(view, state.configuration.members, (voter) => canExchange(view, node, voter)))
        report.exercise(ISOLATED.id);
    },
    onRespond(node, id, body) {
      if (id !== read.id || body.kind !== 'answer' || read.event !== view.events) return;
      const state = asMember(view.state(node));
      if (state === undefined) return;
      const left = leaseUntil(state) - view.localClock(node);
      if (left > 0 && left * 10 <= state.fixed.lease) report.exercise(NEARLY_OVER.id);
    },
  };
}
