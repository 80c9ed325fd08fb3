import type { LeaderView, StatusState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';

/** The newest status update that one controller has received from another. */
interface StatusUpdate {
  readonly incarnation: number;
  /** The time of sending, by the sender's clock. */
  sentAt: Micros;
  view: LeaderView | null;
}

/**
 * Checks newest-word: of all status updates that have arrived from a leader, a controller uses the one sent
 * last, regardless of arrival order.
 */
export class NewestUpdate {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly updates: (StatusUpdate | undefined)[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Forgets the updates of a node that has restarted. */
  reset(node: number): void {
    for (let from = 0; from < this.view.nodeCount; from += 1)
      this.updates[this.indexOf(node, from)] = undefined;
  }

  /** Records a status update that a node has processed, and checks the node's resulting `status`. */
  onUpdate(
    node: number,
    from: number,
    sentAt: Micros,
    received: LeaderView | null,
    status: StatusState,
  ): void {
    const incarnation = status.peers[from]?.incarnation;
    if (incarnation === undefined) return;
    const at = this.indexOf(node, from);
    const known = this.updates[at];
    let newest = received;
    if (known?.incarnation === incarnation && sentAt < known.sentAt) {
      newest = known.view;
      if (newest !== received) this.report.exercise('newest-word');
    } else if (known?.incarnation === incarnation) {
      known.sentAt = sentAt;
      known.view = received;
    } else {
      this.updates[at] = { incarnation, sentAt, view: received };
    }
    const { leaderReport } = status;
    if (leaderReport?.from !== from || leaderReport.view === newest) return;
    // An overtaken update that says the same does no harm.
    if (leaderReport.view.term === newest?.term && leaderReport.view.online.join() === newest.online.join())
      return;
    const { view } = this;
    this.report.violate('newest-word', {
      node,
      others: [from],
      message: `${view.name(node)} uses an older update of ${view.name(from)}, although a newer one has arrived.`,
      expected: formatView(newest, view),
      seen: formatView(leaderReport.view, view),
    });
  }

  private indexOf(node: number, from: number): number {
    return node * this.view.nodeCount + from;
  }
}

function formatView(update: LeaderView | null, view: View): string {
  if (update === null) return 'no update';
  const offline = update.online.flatMap((online, id) => (online === false ? [view.name(id)] : []));
  return `the view of term ${update.term}: ${offline.length === 0 ? 'all online' : `${offline.join(', ')} offline`}`;
}
