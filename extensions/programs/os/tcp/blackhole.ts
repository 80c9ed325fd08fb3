import type { NodeIndex } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { ConnectionEnd } from './connection.ts';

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
export function dropPacketsOf({ id, side, peer, port }: ConnectionEnd, kernel: Kernel): void {
  for (const host of [kernel.host, kernel.host.all.get(peer)]) host?.silentConnections.add(id);
  const [client, server] = side === 'client' ? [kernel.self, peer] : [peer, kernel.self];
  const address = `${kernel.nodes[server] ?? ''}:${port}`;
  kernel.note({ kind: 'blackhole', connection: id, client, server, address } satisfies BlackholeNote);
}
