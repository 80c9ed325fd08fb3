import { FORWARD_TIMEOUT } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { livenessExemptions } from '../../bounds.ts';
import type { ClusterContext, ClusterFamily, ClusterMonitor, Reporter, View } from '../../cluster.ts';
import { declared } from '../../declaration.ts';
import { Waits } from '../../time/waits.ts';
import type { Wait } from '../../time/waits.ts';

const ID = 'no-request-is-dropped';

/**
 * Returns the family of no-request-is-dropped. Only a leader may keep a request until others have responded, which
 * `answered` bounds. So this promise needs neither a working network nor a client that retries.
 */
export function responseTimeouts(context: ClusterContext): ClusterFamily {
  return {
    name: 'response-timeouts',
    properties: declared({ tier: 'guarantee', subject: 'replication' }, [
      {
        id: ID,
        sentence:
          'A member that stays up and does not lead responds to every request within its own timeouts, whatever faults the network has. That includes the requests that it has received as the leader.',
        requirements: ['S3.3'],
        kind: 'eventually',
      },
    ]),
    monitor(view, report) {
      const exemptions = livenessExemptions(context);
      if (exemptions.length === 0) return watchRequests(context, view, report);
      report.exempt?.(ID, exemptions.join(', '));
      return {};
    },
  };
}

/** Returns the longest configured timeout of a request, and two elections for a transfer of leadership. */
function boundOf({ controller, options }: ClusterContext): Micros {
  const timeouts = controller && [2 * FORWARD_TIMEOUT, controller.join.timeout, controller.operate.timeout];
  return Math.max(0, ...(timeouts ?? [])) + 2 * options.electionTimeout;
}

function watchRequests(context: ClusterContext, view: View, report: Reporter): ClusterMonitor {
  const connectivity = Connectivity.of(context, view);
  const bound = boundOf(context);
  const waits = new Waits(view, report, connectivity);
  /** By node: the true time at which it has last stopped leading. */
  const deposedAt: Micros[] = [];

  function* expectResponse(node: number, request: number, kind: string): Wait {
    for (let since = view.now; ;) {
      yield* waits.whileUp(node, since + bound);
      yield* waits.untilIdle(node);
      // The timeouts follow each other, so a pause or a slow disk postpones all later ones.
      const isDisturbed = !connectivity.heldSince('steady', node, node, since);
      if (isDisturbed || asMember(view.state(node))?.role.kind === 'leader') since = view.now;
      else if ((deposedAt[node] ?? 0) > since) since = deposedAt[node] ?? 0;
      else
        return report.violate(ID, {
          node,
          message: `${view.name(node)} has left a request (${kind}) unanswered for ${bound} µs, although it is running and does not lead.`,
          expected: 'a response or a refusal',
          seen: 'nothing',
          since,
          request,
        });
    }
  }

  return {
    parts: [connectivity],
    onRequest(node, id, { kind }) {
      // An API outage is a fault that is delivered as a request, and has no response.
      if (view.isMember(node) && kind !== 'api-outage') waits.start(expectResponse(node, id, kind), id);
    },
    onRespond(_node, id) {
      if (waits.cancel(id)) report.exercise(ID);
    },
    onNote(node, { kind }) {
      if (kind === 'leadership-lost') deposedAt[node] = view.now;
    },
  };
}
