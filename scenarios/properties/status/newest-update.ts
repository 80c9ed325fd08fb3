import type { LeaderView, StatusState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { Checker } from '../checker.ts';

/** A heartbeat or the response to a sync request. `sentAt` is by the sender's clock. */
interface StatusUpdate {
  readonly sentAt: Micros;
  readonly view: LeaderView | null;
}

/**
 * Checks newest-word: of all status updates that have arrived from a leader since its own start, a controller uses the one
 * sent last, regardless of arrival order. An overtaken update that says the same is exempt, because it does no harm.
 */
export class NewestUpdate extends Checker {
  /** By receiver and sender. */
  private readonly newest: (StatusUpdate & { readonly incarnation: number })[][] = [];

  onStart(node: number): void {
    this.newest[node] = [];
  }

  /** Records an update that a node has processed, and checks the node's resulting `status`. */
  check(node: number, from: number, { sentAt, view }: StatusUpdate, status: StatusState): void {
    const incarnation = status.peers[from]?.incarnation;
    if (incarnation === undefined) return;
    const bySender = (this.newest[node] ??= []);
    const known = bySender[from];
    const isOvertaken = known?.incarnation === incarnation && sentAt < known.sentAt;
    if (!isOvertaken) bySender[from] = { incarnation, sentAt, view };
    const newest = isOvertaken ? known.view : view;
    if (newest !== view) this.report.exercise('newest-word');
    const used = status.leaderReport;
    if (used?.from !== from || used.view === newest) return;
    if (used.view.term === newest?.term && used.view.online.join() === newest.online.join()) return;
    const deed = `uses an older update of ${this.name(from)}, although a newer one has arrived`;
    const [expected, seen] = [this.format(newest), this.format(used.view)];
    this.blame('newest-word', node, deed, { others: [from], expected, seen });
  }

  private format(view: LeaderView | null): string {
    if (view === null) return 'no update';
    const offline = view.online.flatMap((online, id) => (online === false ? [this.name(id)] : []));
    return `the view of term ${view.term}: ${offline.length === 0 ? 'all online' : `${offline.join(', ')} offline`}`;
  }
}
