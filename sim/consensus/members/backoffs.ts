import { MINUTE } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { MemberTraits } from './member-traits.ts';

/** The longest time by which backoffs extend one wait. Linux gives a connection up after about as long. */
export const MAX_BACKOFF = 15 * MINUTE;

/** A period in which a connection from one member to another has only waited for its next retransmission. */
export interface Backoff {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  readonly since: Micros;
  /** Infinity while it lasts. */
  until: Micros;
}

/** Records the backoffs of the members' TCP connections. That time is the simulated network's, and counts against no wait. */
export class Backoffs implements Monitor<ProcessTypes> {
  /** It is defined only for members that have connections, because it runs at each of their steps. */
  readonly onStep?: (node: NodeIndex, before: unknown, after: unknown) => void;
  private readonly view: Pick<WorldView<ProcessTypes>, 'now'>;
  /** In the order of their starts. */
  private readonly all: Backoff[] = [];
  private readonly open = new Set<Backoff>();

  constructor(
    view: Pick<WorldView<ProcessTypes>, 'now'>,
    members: readonly NodeIndex[],
    peersOf: MemberTraits['peersInBackoff'],
  ) {
    this.view = view;
    if (peersOf !== undefined)
      this.onStep = (node, _before, after) => {
        if (members.includes(node)) this.update(node, peersOf(after));
      };
  }

  onStop(node: NodeIndex): void {
    this.update(node, []);
  }

  /** Returns the backoffs among some nodes that have lasted beyond a time. */
  among(nodes: readonly NodeIndex[], since: Micros): readonly Backoff[] {
    return this.all.filter(
      ({ from, to, until }) => until > since && nodes.includes(from) && nodes.includes(to),
    );
  }

  /** Returns the part of the time since `since` in which at least one of those has lasted, up to {@link MAX_BACKOFF}. */
  timeAmong(nodes: readonly NodeIndex[], since: Micros): Micros {
    let [total, covered] = [0, since];
    for (const backoff of this.among(nodes, since)) {
      const end = Math.min(backoff.until, this.view.now);
      total += Math.max(0, end - Math.max(backoff.since, covered));
      covered = Math.max(covered, end);
    }
    return Math.min(total, MAX_BACKOFF);
  }

  private update(from: NodeIndex, peers: readonly NodeIndex[]): void {
    if (peers.length + this.open.size === 0) return;
    const { now } = this.view;
    const begun = new Set(peers);
    for (const backoff of this.open) {
      if (backoff.from !== from || begun.delete(backoff.to)) continue;
      backoff.until = now;
      this.open.delete(backoff);
    }
    for (const to of begun) {
      const backoff = { from, to, since: now, until: Infinity };
      this.all.push(backoff);
      this.open.add(backoff);
    }
  }
}
