import type { NodeIndex } from '../../sim/index.ts';
import type { PeerLink } from './peer-link.ts';

/**
 * How long a second process waits before it is reported, in milliseconds. It is longer than the time for which a peer
 * counts as heard, so the first process has then shown that it is alive.
 */
const DUPLICATE_MS = 3_000;

/** The callbacks of a {@link PeerTable}. */
export interface TableEvents {
  /** Returns whether this node's configuration has this incarnation of a peer. */
  isMember(node: NodeIndex, incarnation: number): boolean;
  /** Called once for each connection of a second process that runs with the certificate of a connected peer. */
  duplicate(link: PeerLink, first: PeerLink): void;
}

/**
 * The accepted connections of each peer. All connections of a peer lead to one process. Those of another process with
 * the same certificate wait, open but unused, until the first one's have closed. They are not refused, because the
 * first process may have lost power, which shows only after seconds.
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
  newest(node: NodeIndex): PeerLink | undefined {
    return this.accepted.get(node)?.at(-1);
  }

  /** Returns each connected peer with the connection on which this node sends to it. */
  all(): readonly (readonly [NodeIndex, PeerLink])[] {
    return [...this.accepted].flatMap(([node, links]) =>
      links.slice(-1).map((link) => [node, link] as const),
    );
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
    const links = this.accepted.get(node) ?? [];
    const current = links.at(-1);
    if (current?.instance === link.instance) {
      this.accepted.set(node, [...links, link]);
      return 'further';
    }
    // A member that restarts gets its place back from a process that is not the member.
    if (
      current === undefined ||
      (this.isMember(node, link) === true && this.isMember(node, current) === false)
    ) {
      for (const each of links) each.close(null);
      this.accepted.set(node, [link]);
      return 'first';
    }
    const timer = setTimeout(() => {
      if (!this.isHeard(node)) return;
      this.duplicates.set(link, node);
      this.events.duplicate(link, this.newest(node) ?? current);
    }, DUPLICATE_MS);
    this.waiting.set(link, { node, timer });
    return 'waiting';
  }

  /** Removes a connection that has closed. */
  remove(node: NodeIndex, link: PeerLink): void {
    clearTimeout(this.waiting.get(link)?.timer);
    this.waiting.delete(link);
    this.duplicates.delete(link);
    const left = (this.accepted.get(node) ?? []).filter((each) => each !== link);
    if (left.length > 0) {
      this.accepted.set(node, left);
      return;
    }
    this.accepted.delete(node);
    // The waiting process connects again, because what it has sent so far was dropped.
    for (const [each, waiting] of this.waiting) if (waiting.node === node) each.close(null);
  }

  /** Returns whether a connection leads to the member, or null if the peer's release does not say. */
  private isMember(node: NodeIndex, { incarnation }: PeerLink): boolean | null {
    if (incarnation === undefined) return null;
    return incarnation !== null && this.events.isMember(node, incarnation);
  }
}
