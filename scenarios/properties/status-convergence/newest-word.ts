import type { LeaderView, StatusState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';

/** What has arrived from one controller at another. */
interface Word {
  readonly incarnation: number;
  /** The speaker's own clock. */
  saidAt: Micros;
  view: LeaderView | null;
}

/** newest-word: what counts as a leader's word is what it said last, of all that has arrived, in whatever order. */
export class NewestWord {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly words: (Word | undefined)[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** The node has started: it has heard nothing. */
  reset(node: number): void {
    for (let from = 0; from < this.view.nodeCount; from += 1) this.words[this.at(node, from)] = undefined;
  }

  /** A word has been taken in, and `status` is what has come of it. */
  heard(node: number, from: number, saidAt: Micros, word: LeaderView | null, status: StatusState): void {
    const incarnation = status.peers[from]?.incarnation;
    if (incarnation === undefined) return;
    const at = this.at(node, from);
    const known = this.words[at];
    let newest = word;
    if (known?.incarnation === incarnation && saidAt < known.saidAt) {
      newest = known.view;
      if (newest !== word) this.report.exercise('newest-word');
    } else if (known?.incarnation === incarnation) {
      known.saidAt = saidAt;
      known.view = word;
    } else {
      this.words[at] = { incarnation, saidAt, view: word };
    }
    const { told } = status;
    if (told?.from !== from || told.view === newest) return;
    const { view } = this;
    this.report.violate('newest-word', {
      node,
      others: [from],
      message: `${view.name(node)} uses an older update of ${view.name(from)}, although a newer one has arrived.`,
      expected: formatView(newest, view),
      seen: formatView(told.view, view),
    });
  }

  private at(node: number, from: number): number {
    return node * this.view.nodeCount + from;
  }
}

function formatView(update: LeaderView | null, view: View): string {
  if (update === null) return 'no update';
  const offline = update.online.flatMap((online, id) => (online === false ? [view.name(id)] : []));
  return `the view of term ${update.term}: ${offline.length === 0 ? 'all online' : `${offline.join(', ')} offline`}`;
}
