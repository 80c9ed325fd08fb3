import { FORWARD_TIMEOUT } from '../../../../core/controller/index.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { livenessExemptions } from '../../bounds.ts';
import type { ClusterContext, ClusterFamily, ClusterMonitor, Reporter, View } from '../../cluster.ts';
import { declared } from '../../declaration.ts';

const ID = 'no-request-is-dropped';

/** A request to which a member has not responded yet. */
interface HeldRequest {
  readonly node: number;
  readonly kind: string;
  /** The true time from which its timeout counts. */
  since: Micros;
}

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
  const held = new Map<number, HeldRequest>();
  let wakesAt: Micros = Infinity;

  function checkAt(time: Micros): void {
    if (time >= wakesAt) return;
    wakesAt = time;
    report.wakeAt(time);
  }

  function checkOverdue(id: number, request: HeldRequest): void {
    const { node, kind, since } = request;
    const mayWait =
      asMember(view.state(node))?.role.kind === 'leader' ||
      !connectivity.heldSince('steady', node, node, since);
    // During a save, the timer may be queued.
    if (!mayWait && view.savingSince(node) >= 0) return checkAt(view.now + MILLISECOND);
    request.since = view.now;
    if (mayWait) return;
    report.violate(ID, {
      node,
      message: `${view.name(node)} has left a request (${kind}) unanswered for ${bound} µs, although it is running and does not lead.`,
      expected: 'a response or a refusal',
      seen: 'nothing',
      since,
      request: id,
    });
  }

  return {
    parts: [connectivity],
    onRequest(node, id, { kind }) {
      // An API outage is a fault that is delivered as a request, and has no response.
      if (!view.isMember(node) || kind === 'api-outage') return;
      held.set(id, { node, kind, since: view.now });
      checkAt(view.now + bound);
    },
    onRespond(_node, id) {
      if (held.delete(id)) report.exercise(ID);
    },
    onNote(node, { kind }) {
      if (kind !== 'leadership-lost') return;
      for (const request of held.values()) if (request.node === node) request.since = view.now;
    },
    onStop(node) {
      for (const [id, request] of held) if (request.node === node) held.delete(id);
    },
    onWake() {
      if (view.now < wakesAt) return;
      wakesAt = Infinity;
      for (const [id, request] of held) {
        if (view.now >= request.since + bound) checkOverdue(id, request);
        if (view.now < request.since + bound) checkAt(request.since + bound);
      }
    },
  };
}
