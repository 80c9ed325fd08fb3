import type { NodeIndex } from '../../../sim/index.ts';
import type { PeerLink } from './peer-link.ts';

/**
 * How long a second process waits before it is reported, in milliseconds. It is longer than the time for which a peer
 * counts as heard, so the first process has then shown that it is alive.
 */
const DUPLICATE_MS = 3_000;

/** The number of connections to one peer that are kept. Both ends dial, and each stall can add one for each. */
const MAX_LINKS = 2;

/** The callbacks of a {@link PeerTable}. */
export interface TableEvents {
  /** Returns whether this node's configuration has this incarnation of a peer. */
  isMember(node: NodeIndex, incarnation: number): boolean;
  /** Called once for each connection of a second process that runs with the certificate of a connected peer. */
  duplicate(link: PeerLink, first: PeerLink): void;
}

/**
 * The accepted connections of each peer. All connections of a peer lead to one process. Those of another process with
 * the same certificate wait, open but unused, until the first one's have closed, or have stalled if the second one is
 * its restart. They are not refused, because the first process may have lost power, which shows only after a while.
 */
export class PeerTable {
  private readonly events: TableEvents;
  /** For each peer, its connections with the newest last. No list is empty. */
  private readonly accepted = new Map<NodeIndex, readonly PeerLink[]>();
  private readonly waiting = new Map<
    PeerLink,
    { readonly node: NodeIndex; readonly timer: NodeJS.Timeout }
  >();
  /** The waiting connections whose process is known to have run at the same time as the accepted one. */
  private readonly duplicates = new Map<PeerLink, NodeIndex>();

  constructor(events: TableEvents) {
    this.events = events;
  }

  /** Returns the connection on which this node sends to a peer. */
  chosen(node: NodeIndex): PeerLink | undefined {
    const links = this.accepted.get(node);
    return links && best(links);
  }

  /** Returns each connected peer with the connection on which this node sends to it. */
  all(): readonly (readonly [NodeIndex, PeerLink])[] {
    return [...this.accepted].map(([node, links]) => [node, best(links)] as const);
  }

  /** Returns whether data has arrived from a peer recently. */
  isHeard(node: NodeIndex): boolean {
    return this.accepted.get(node)?.some(({ isHeard }) => isHeard) ?? false;
  }

  /** Returns the connections of further processes that run with a peer's certificate. */
  duplicatesOf(node: NodeIndex): readonly PeerLink[] {
    return [...this.duplicates].filter(([, each]) => each === node).map(([link]) => link);
  }

  /** Adds a connection whose hello has arrived. Returns whether it is its process's first, a further one, or waits. */
  add(node: NodeIndex, link: PeerLink): 'first' | 'further' | 'waiting' {
    this.forget(link);
    const links = this.accepted.get(node) ?? [];
    const current = links.at(-1);
    if (current?.instance === link.instance) {
      this.accepted.set(node, [...links, link]);
      closeSurplus([...links, link]);
      return 'further';
    }
    if (current === undefined || this.replaces(node, link, links)) {
      for (const each of links) each.close(null);
      this.accepted.set(node, [link]);
      return 'first';
    }
    const timer = setTimeout(() => {
      if (!this.isHeard(node)) return;
      this.duplicates.set(link, node);
      this.events.duplicate(link, this.chosen(node) ?? current);
    }, DUPLICATE_MS);
    this.waiting.set(link, { node, timer });
    return 'waiting';
  }

  /** Removes a connection that has closed. */
  remove(node: NodeIndex, link: PeerLink): void {
    this.forget(link);
    const left = (this.accepted.get(node) ?? []).filter((each) => each !== link);
    if (left.length > 0) this.accepted.set(node, left);
    else this.accepted.delete(node);
  }

  /** Returns a waiting connection of a peer that `add` would accept now, or undefined. */
  successorOf(node: NodeIndex): PeerLink | undefined {
    const links = this.accepted.get(node);
    return [...this.waiting].findLast(
      ([link, waiting]) =>
        waiting.node === node &&
        link.isFlowing &&
        (links === undefined || links[0]?.instance === link.instance || this.replaces(node, link, links)),
    )?.[0];
  }

  /** Ends the wait of a connection. */
  forget(link: PeerLink): void {
    clearTimeout(this.waiting.get(link)?.timer);
    this.waiting.delete(link);
    this.duplicates.delete(link);
  }

  /**
   * Returns whether a process that admission has accepted takes the place of another one. The member gets its place back
   * from a process that is not the member, and from its own predecessor, which has the same address and is silent.
   */
  private replaces(node: NodeIndex, link: PeerLink, links: readonly PeerLink[]): boolean {
    if (!this.isMember(node, link)) return false;
    return links.every(
      (each) => !this.isMember(node, each) || (each.address === link.address && each.isSilent),
    );
  }

  /** Returns whether a connection leads to the member. */
  private isMember(node: NodeIndex, { incarnation }: PeerLink): boolean {
    return incarnation !== null && this.events.isMember(node, incarnation);
  }
}

/** Returns the newest connection that flows, or else the one that was heard last. `links` must not be empty. */
function best(links: readonly PeerLink[]): PeerLink {
  return (
    links.findLast(({ isFlowing }) => isFlowing) ?? links.reduce((a, b) => (a.heardAt > b.heardAt ? a : b))
  );
}

/**
 * Closes the connections beyond the limit: first those that have stalled, and then this node's older ones. The two ends
 * can see the hellos in different orders, so if each chose among all connections, they might together close all of them.
 */
function closeSurplus(links: readonly PeerLink[]): void {
  const stalled = links.filter(({ isFlowing }) => !isFlowing);
  const superseded = links.filter(({ isFlowing, dialed }) => isFlowing && dialed !== null).slice(0, -1);
  const surplus = Math.max(0, links.length - MAX_LINKS);
  for (const link of [...stalled, ...superseded].slice(0, surplus)) link.close(null);
}
