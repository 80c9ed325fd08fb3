import type { Kernel } from '../kernel.ts';
import { addressOf } from '../addresses.ts';
import type { Connection } from '../tcp/connection.ts';

/** An address, as sockets tell it. A Unix domain socket has none. */
export interface End {
  readonly address?: string;
  readonly family?: string;
  readonly port?: number;
}

/** The addresses of both ends of a connection. */
export interface Ends {
  readonly own: End;
  readonly peer: End;
}

/** Where a socket is that has no connection. */
export const NOWHERE: End = {};

/** The addresses of a connection, as its end on this machine sees them. */
export function endsOf(kernel: Kernel, { side, peer, port, sender }: Connection): Ends {
  if (typeof port === 'string') return { own: NOWHERE, peer: NOWHERE };
  const [ownPort, peerPort] = side === 'client' ? [sender, port] : [port, sender];
  const ownAddress = kernel.host.has(peer) ? '127.0.0.1' : `10.0.0.${kernel.self + 1}`;
  return {
    own: { address: ownAddress, family: 'IPv4', port: ownPort },
    peer: { address: addressOf(kernel, peer), family: 'IPv4', port: peerPort },
  };
}
