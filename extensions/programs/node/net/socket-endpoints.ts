import type { Kernel } from '../../runtime/kernel.ts';
import { addressOf } from '../../os/tcp/addresses.ts';
import type { Connection } from '../../os/tcp/connection.ts';

/** A socket address; empty for a Unix domain socket. */
export interface Endpoint {
  readonly address?: string;
  readonly family?: string;
  readonly port?: number;
}

/** The addresses of both ends of a connection. */
export interface Endpoints {
  readonly own: Endpoint;
  readonly peer: Endpoint;
}

/** The address of an unconnected socket. */
export const NO_ADDRESS: Endpoint = {};

/** Builds an endpoint from an IP address and a port, deriving the address family. */
export const endpointAt = (address: string, port: number): Endpoint => ({
  address,
  family: address.includes(':') ? 'IPv6' : 'IPv4',
  port,
});

/**
 * The addresses of a connection, seen from this machine. `server` is the address that the client connected to, or
 * that the server listens on. Machines communicate over IPv4; an IPv6 socket shows IPv4-mapped addresses.
 */
export function endpointsOf(
  kernel: Kernel,
  { side, peer, port, sender }: Connection,
  server = '0.0.0.0',
): Endpoints {
  if (typeof port === 'string') return { own: NO_ADDRESS, peer: NO_ADDRESS };
  const isClient = side === 'client';
  const isLocal = kernel.host.has(peer);
  let own = isLocal ? '127.0.0.1' : `10.0.0.${kernel.self + 1}`;
  let other = addressOf(kernel, peer);
  if (isLocal && (server === '::1' || (isClient && server === '::'))) [own, other] = ['::1', '::1'];
  else if (server.includes(':')) [own, other] = [`::ffff:${own}`, `::ffff:${other}`];
  else if (isLocal && server.startsWith('127.')) [own, other] = isClient ? [own, server] : [server, other];
  return {
    own: endpointAt(own, isClient ? sender : port),
    peer: endpointAt(other, isClient ? port : sender),
  };
}
