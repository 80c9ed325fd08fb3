import type { NodeIndex } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { ConnectionEnd } from './connection.ts';
import type { Segment } from './segment.ts';

/** A trace note: from now on, the network drops all packets of a connection. */
export interface BlackholeNote {
  readonly kind: 'blackhole';
  /** The id of the connection. */
  readonly connection: string;
  /** The node that has opened the connection. */
  readonly client: NodeIndex;
  readonly server: NodeIndex;
  /** The server's name and port: `db:5432`. */
  readonly address: string;
}

/** Whether a trace note is a {@link BlackholeNote}. */
export function isBlackholeNote(note: unknown): note is BlackholeNote {
  return (note as BlackholeNote | null)?.kind === 'blackhole';
}

/**
 * Drops all further packets of a connection in both directions, as a NAT does that has forgotten it. Neither end is
 * notified, and not even the RST of a restarted machine gets through.
 */
function dropPacketsOf({ id, side, peer, port }: ConnectionEnd, kernel: Kernel): void {
  for (const host of [kernel.host, kernel.host.all.get(peer)]) host?.silentConnections.add(id);
  const [client, server] = side === 'client' ? [kernel.self, peer] : [peer, kernel.self];
  const address = `${kernel.nodes[server] ?? ''}:${port}`;
  kernel.note({ kind: 'blackhole', connection: id, client, server, address } satisfies BlackholeNote);
}

/** Chooses the connections of a node that go silent. */
export class Blackholes {
  /** The faults that wait for a connection to another machine: the next that sends data, or the next that is opened. */
  private readonly awaited = new Set<'sending' | 'opened'>();

  /**
   * Silences one of the node's connections to other machines, preferably one that it has opened. If it has none, the next
   * one that sends data goes silent.
   */
  silenceOne(kernel: Kernel): void {
    const { host, random, ports } = kernel;
    const open = ports.established.filter(
      ({ id, peer }) => !host.has(peer) && !host.silentConnections.has(id),
    );
    const opened = open.filter(({ side }) => side === 'client');
    if (open.length > 0) dropPacketsOf(random.pick(opened.length > 0 ? opened : open), kernel);
    else this.awaited.add('sending');
  }

  /**
   * Silences the next connection that the node opens, from its first data on. It waits until the node has given up any
   * other silent connection, because a pool without timeouts need not survive two at once.
   */
  silenceNextOpened(): void {
    this.awaited.add('opened');
  }

  /** Whether the network drops a segment for a node, because its connection is silent, or goes silent now. */
  drops(segment: Segment, to: NodeIndex, kernel: Kernel): boolean {
    const { host, ports } = kernel;
    if (host.silentConnections.size > 0 && host.silentConnections.has(segment.connection)) return true;
    if (this.awaited.size === 0 || segment.kind !== 'data' || host.has(to)) return false;
    const connection = ports.endsOn(segment.to === 'client' ? 'server' : 'client').get(segment.connection);
    if (connection === undefined) return false;
    const isOpening =
      connection.side === 'client' &&
      segment.at === 0 &&
      !ports.established.some(({ id, isEnding }) => host.silentConnections.has(id) && !isEnding);
    const isHit = this.awaited.delete('sending') || (isOpening && this.awaited.delete('opened'));
    if (isHit) dropPacketsOf(connection, kernel);
    return isHit;
  }
}
