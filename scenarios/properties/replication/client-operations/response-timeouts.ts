import { FORWARD_TIMEOUT } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { ClusterContext } from '../../cluster.ts';
import { declared, eventually } from '../../declaration.ts';
import type { Wait } from '../../time/waits.ts';

const ID = 'no-request-is-dropped';

const PROPERTIES = declared({ tier: 'guarantee', subject: 'replication' }, [
  eventually(
    ID,
    'A member that stays up and does not lead responds to every request within its longest timeout plus two election timeouts, whatever faults the network has. That includes the requests that it has received as the leader.',
    ['S3.3'],
  ),
]);

/**
 * Checks no-request-is-dropped: a member that stays up responds to every request within {@link boundOf}. The time
 * restarts while it leads, which `answered` covers, and after a pause, a slow disk or a faulty clock of its own. No
 * fault of a link exempts it. A run is exempt if its timeouts are too short for its network and disks, or its profile
 * has over 5 % loss, a bandwidth limit or saves over 100 ms.
 */
class ResponseTimeouts extends Checker {
  private readonly isChecked = this.checksLiveness(ID);
  private readonly bound = boundOf(this.context);
  /** By node: the true time at which it has last stopped leading. */
  private readonly deposedAt: Micros[] = [];

  onRequest(node: number, id: number, { kind }: ClusterTypes['Request']): void {
    // An API outage is a fault that is delivered as a request, and has no response.
    if (this.isChecked && this.view.isMember(node) && kind !== 'api-outage')
      this.waits.start(this.expectResponse(node, id, kind), id);
  }

  onRespond(_node: number, id: number): void {
    if (this.waits.cancel(id)) this.report.exercise(ID);
  }

  onNote(node: number, { kind }: ClusterTypes['Note']): void {
    if (kind === 'leadership-lost') this.deposedAt[node] = this.view.now;
  }

  private *expectResponse(node: number, request: number, kind: string): Wait {
    const { view, waits, bound, deposedAt } = this;
    for (let since = view.now; ;) {
      yield* waits.whileUp(node, since + bound);
      yield* waits.untilIdle(node);
      // The timeouts follow each other, so a pause or a slow disk postpones all later ones.
      const isDisturbed = !this.connectivity.heldSince('steady', node, node, since);
      if (isDisturbed || this.stateOf(node)?.role.kind === 'leader') since = view.now;
      else if ((deposedAt[node] ?? 0) > since) since = deposedAt[node] ?? 0;
      else {
        const message = `${this.name(node)} has left a request (${kind}) unanswered for ${bound} µs, although it is running and does not lead.`;
        return this.violate(ID, node, {
          message,
          expected: 'a response or a refusal',
          seen: 'nothing',
          since,
          request,
        });
      }
    }
  }
}

/** Returns the longest configured timeout of a request, and two elections for a transfer of leadership. */
function boundOf({ controller, options }: ClusterContext): Micros {
  const timeouts = controller && [2 * FORWARD_TIMEOUT, controller.join.timeout, controller.operate.timeout];
  return Math.max(0, ...(timeouts ?? [])) + 2 * options.electionTimeout;
}

/** The family of no-request-is-dropped. */
export const responseTimeouts = familyOf('response-timeouts', PROPERTIES, ResponseTimeouts);
